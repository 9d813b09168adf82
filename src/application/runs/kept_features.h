/* SPDX-License-Identifier: Apache-2.0 */
/* What the models made of a finished run's images. With it they can be grouped again, or be learnt
 * from, and none is embedded twice. */
#ifndef ICA_APPLICATION_RUNS_KEPT_FEATURES_H
#define ICA_APPLICATION_RUNS_KEPT_FEATURES_H

#include "application/runs/embedded_images.h"

/* Starts all zero. Its rows are the images of the run's result. */
struct ica_kept_features {
    struct ica_run_features own; /* without miniatures; `siglip` has the embeddings that counted */
    struct ica_features grouped; /* the embeddings that the groups were found in */
    struct ica_large_array own_rows;
    struct ica_large_array joined_rows;
    struct ica_model model;
    struct ica_model siglip; /* all zero unless it was the second model */
};

/* Move the features out of a run whose result is complete. ICA_ENOMEM. */
enum ica_status ica_kept_features_take(struct ica_kept_features *self,
                                       struct ica_run_vectors *vectors,
                                       struct ica_embedded_images *images,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Add the images and errors of `result` to an empty run, in their first order. SigLIP's embeddings
 * are borrowed, as is an array from `memory`. Fails like ica_run_add(). */
enum ica_status ica_kept_features_replay(const struct ica_kept_features *self,
                                         const struct ica_result *result, struct ica_run *run,
                                         struct ica_scratch *memory,
                                         struct ica_error *err) ICA_MUST_CHECK;

void ica_kept_features_clear(struct ica_kept_features *self);

#endif
