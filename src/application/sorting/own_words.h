/* SPDX-License-Identifier: Apache-2.0 */
/* Sorting by the user's own words, such as "kind of damage", and suggesting such words. Both need a
 * captioning server, whose model sees a sheet of images from all over the set. */
#ifndef ICA_APPLICATION_SORTING_OWN_WORDS_H
#define ICA_APPLICATION_SORTING_OWN_WORDS_H

#include "application/runs/run_steps.h"

/* ICA_EINVALID if there is no server, or if other options choose the groups too. */
enum ica_status ica_own_words_check(const struct ica_engine *engine,
                                    const struct ica_grouping_options *options,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Like ica_run_classify(), into categories that the model proposes for the option `by`. Also fails
 * as above, and with ICA_EUNAVAILABLE if the model proposes none. */
enum ica_status ica_own_words_sort(struct ica_embedded_images *images,
                                   struct ica_group_origin *origin, struct ica_result *result,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Fill the all-zero `out`, which stays empty if the run's describer suggests nothing.
 * ICA_ECANCELLED, ICA_ENOMEM. */
enum ica_status ica_own_words_suggest(struct ica_embedded_images *images, struct ica_criteria *out,
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
