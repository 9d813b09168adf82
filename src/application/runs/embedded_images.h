/* SPDX-License-Identifier: Apache-2.0 */
/* Step 1 of the main job: all that is known of a run's images before they are grouped. */
#ifndef ICA_APPLICATION_RUNS_EMBEDDED_IMAGES_H
#define ICA_APPLICATION_RUNS_EMBEDDED_IMAGES_H

#include "application/runs/run_pictures.h"
#include "application/runs/run_scores.h"
#include "domain/description/words/phrases.h"

/* Starts all zero. Its members point to each other, so it must not be moved. */
struct ica_embedded_images {
    const struct ica_grouping_options *requested; /* borrowed */
    struct ica_grouping_options options; /* the same, with the effort that `auto` stands for */
    struct ica_describer_choice describer;
    bool fills_folders;
    struct ica_run_features features;
    /* Later steps let SigLIP embed further images, and compute the scores when they need them. */
    struct ica_run_scores scores;
    struct ica_run_pictures pictures;
    struct ica_phrases vocabulary; /* the user's preferred names */
    struct ica_own_concepts own_concepts;
    struct ica_group_caption *captions; /* per cluster, once the describer was asked; else NULL */
    size_t n_requests;                  /* sent to a captioning server so far, by all steps */
};

/* Wait for all files. The readable ones become the rows of `*out` and the images of the all-zero
 * `*result`, and the others its errors. Both are to be cleared whatever is returned. Fails like
 * ica_run_finish(), which begins with this. To be called once. */
enum ica_status ica_run_embed_images(struct ica_run *run,
                                     const struct ica_grouping_options *options,
                                     struct ica_embedded_images *out, struct ica_result *result,
                                     struct ica_error *err) ICA_MUST_CHECK;

void ica_embedded_images_clear(struct ica_embedded_images *self);

#endif
