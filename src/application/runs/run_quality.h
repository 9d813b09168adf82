/* SPDX-License-Identifier: Apache-2.0 */
/* The quality steps that involve a run's whole image set: outlier scores and the choice of
 * covers. */
#ifndef ICA_APPLICATION_RUNS_RUN_QUALITY_H
#define ICA_APPLICATION_RUNS_RUN_QUALITY_H

#include "domain/description/concept_text.h"
#include "domain/result.h"

/* Score how foreign (unlike the rest) each image is; the rows of `features` are the result's
 * images. Fails with ICA_ECANCELLED, ICA_ENOMEM. */
enum ica_status ica_run_find_foreign(const struct ica_features *features, struct ica_work work,
                                     struct ica_result *result,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* After clustering: keep flagged images off the covers, and make outliers of junk. ICA_ENOMEM. */
enum ica_status ica_run_apply_flags(struct ica_result *result,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Keep photos of people from being the cover of a group that is mostly of something else. This
 * comes after ica_run_apply_flags(), whose order it keeps otherwise. ICA_ENOMEM. */
enum ica_status ica_run_choose_covers(const struct ica_scored_rows *rows, struct ica_result *result,
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
