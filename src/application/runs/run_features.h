/* SPDX-License-Identifier: Apache-2.0 */
/* Everything that clustering and describing see of a run's readable images. */
#ifndef ICA_APPLICATION_RUNS_RUN_FEATURES_H
#define ICA_APPLICATION_RUNS_RUN_FEATURES_H

#include "application/runs/run_item.h"
#include "base/large_array.h"
#include "domain/events/capture.h"
#include "domain/features.h"

/* The model's output for the readable items, in their order. Starts all zero. */
struct ica_run_vectors {
    struct ica_large_array array; /* `capacity` embeddings, then as many rows of probabilities */
    size_t capacity;
    size_t n;
    size_t n_items; /* how many items have been taken, readable or not */
};

/* Make room for `capacity` rows in all. ICA_ENOMEM. */
enum ica_status ica_run_vectors_reserve(struct ica_run_vectors *vectors, size_t capacity,
                                        const struct ica_model *model,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Move the numbers out of further items, while these are finished and there is room. */
void ica_run_vectors_take(struct ica_run_vectors *vectors, struct ica_run_item *items[],
                          size_t n_items);

/* Starts all zero. */
struct ica_run_features {
    struct ica_colour_shares *colours;
    float **siglip; /* per row, what SigLIP made of the first decoding, or NULL */
    bool *is_blank;
    struct ica_miniature *miniatures; /* NULL if the run makes none */
    struct ica_capture *captures;     /* NULL until they are added */
    struct ica_scratch memory;        /* holds these arrays, and the captures' albums */
    struct ica_features view;         /* points into the run's vectors */
};

/* Move what the `n_items` processed items hold into the all-zero `features` and into the images and
 * errors of the all-zero `result`, and free the items, which become NULL. With no readable image
 * among them it fails with the first one's status and a message that names it; ICA_EINVALID (no
 * item), ICA_ENOMEM. Both are to be cleared whatever is returned. */
enum ica_status ica_run_features_collect(struct ica_run_features *features,
                                         struct ica_run_vectors *vectors,
                                         struct ica_run_item *items[], size_t n_items,
                                         struct ica_result *result,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* Add when and where the images of `result` were taken. ICA_ENOMEM. */
enum ica_status ica_run_features_add_captures(struct ica_run_features *features,
                                              const struct ica_result *result,
                                              struct ica_error *err) ICA_MUST_CHECK;

void ica_run_features_clear(struct ica_run_features *features);

#endif
