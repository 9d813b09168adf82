/* SPDX-License-Identifier: Apache-2.0 */
/* The input of clustering: an embedding and optional class probabilities per image. */
#ifndef ICA_DOMAIN_FEATURES_H
#define ICA_DOMAIN_FEATURES_H

#include <stddef.h>

#include "base/error.h"
#include "domain/image/miniature.h"

struct ica_capture;

/* A borrowed view; row i of both matrices belongs to image i. All values are finite. */
struct ica_features {
    size_t n;                /* images */
    size_t dim;              /* > 0 */
    const float *embeddings; /* n x dim; rows have any norm > 0 */
    size_t n_classes;        /* 0 when the model has no classifier */
    size_t n_everyday; /* how many of the last classes are everyday classes (struct ica_model) */
    const float *probabilities; /* n x n_classes, each row sums to 1; NULL when n_classes is 0 */
    bool is_mapped;             /* the embeddings are SigLIP's in its learnt metric, and more */
    bool is_image_text;         /* the model has a text encoder, as CLIP and SigLIP do */
    /* n small thumbnails that confirm near-duplicates; NULL: the embeddings alone decide. */
    const struct ica_miniature *miniatures;
    /* n precomputed ids of near-duplicate sets, negative for other images; NULL: search for the
     * sets. */
    const int32_t *duplicate_sets;
    /* Another model's features of the same rows, in which near-duplicates are sought; or NULL. */
    const struct ica_features *for_duplicates;
    const bool *is_blank; /* n quality flags; NULL: no image is blank */
    /* n times and places for the strategy `events`; else NULL */
    const struct ica_capture *captures;
};

static inline bool ica_features_is_blank(const struct ica_features *features, size_t row)
{
    return features->is_blank && features->is_blank[row];
}

/* ICA_EINVALID if a value is not finite; the message says which. */
enum ica_status ica_features_check(const struct ica_features *features,
                                   struct ica_error *err) ICA_MUST_CHECK;

#endif
