/* SPDX-License-Identifier: Apache-2.0 */
/* Describing some groups of a collection together, by a run over samples of their members. */
#ifndef ICA_APPLICATION_COLLECTIONS_NAMING_SAMPLE_RUN_H
#define ICA_APPLICATION_COLLECTIONS_NAMING_SAMPLE_RUN_H

#include "application/collections/collections.h"

struct ica_sample_run {
    struct ica_collections *collections;
    const char *id; /* collection id */
    struct ica_grouping_options options;
    const struct ica_monitor *monitor; /* may be NULL */
};

/* Fill the all-zero `out` with one description for each of the `n` samples. It stays empty where
 * the engine's model has embedded none of the images. Fails like a run and the store. */
enum ica_status ica_sample_run_describe(const struct ica_sample_run *self,
                                        const struct ica_member_sample samples[], size_t n,
                                        struct ica_description out[],
                                        struct ica_error *err) ICA_MUST_CHECK;

#endif
