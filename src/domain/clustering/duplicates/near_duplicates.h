/* SPDX-License-Identifier: Apache-2.0 */
/* Near-duplicates: copies that were re-encoded, resized or slightly cropped. Embeddings find the
 * candidates, and miniatures (small grey thumbnails) confirm them. */
#ifndef ICA_DOMAIN_CLUSTERING_DUPLICATES_NEAR_DUPLICATES_H
#define ICA_DOMAIN_CLUSTERING_DUPLICATES_NEAR_DUPLICATES_H

#include <stddef.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/image/miniature.h"
#include "domain/vectors/cosine_distance.h"

#define ICA_DEFAULT_DUPLICATE_THRESHOLD 0.2 /* near_duplicates.c says why */
#define ICA_MAX_DUPLICATE_THRESHOLD     0.5
#define ICA_MAX_EXACT_DUPLICATES        50000 /* distinct images */

struct ica_duplicate_set {
    size_t *members;  /* owned; rows, the most central first (by mean cosine distance) */
    size_t n_members; /* > 1 */
};

/* Starts all zero. */
struct ica_near_duplicates {
    size_t n_sets;
    struct ica_duplicate_set *sets; /* owned; larger first; equal sizes by content */
};

/* Fill the all-zero `*out`: two images are near-duplicates if their cosine distance is at most
 * `threshold`, above 0 and up to ICA_MAX_DUPLICATE_THRESHOLD, and their `miniatures`, by row of
 * `out`, show the same picture. The relation is transitive. If `miniatures` is NULL, the distance
 * alone decides. Rows that are all zero are near each other. Row i of `rows` is row order[i] of
 * `out`, and lower rows go first where sizes or distances are equal. Needs no distance matrix.
 * Exact for up to ICA_MAX_EXACT_DUPLICATES images; beyond that, some of the more distant pairs may
 * be missed. Fails with ICA_EINVALID, ICA_ECANCELLED or ICA_ENOMEM; `*out` is then empty. */
enum ica_status ica_near_duplicates_find(struct ica_near_duplicates *out,
                                         const struct ica_cosine_distance *rows,
                                         const size_t *order, double threshold,
                                         const struct ica_miniature *miniatures,
                                         struct ica_work work,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* Like ica_near_duplicates_find(), for known sets: rows of `out` with equal `sets`, unless
 * negative, belong together. Fails with ICA_ENOMEM. */
enum ica_status ica_near_duplicates_arrange(struct ica_near_duplicates *out,
                                            const struct ica_cosine_distance *rows,
                                            const size_t *order, const int32_t sets[],
                                            struct ica_error *err) ICA_MUST_CHECK;

/* Whether two images within the threshold show the same picture. Without a miniature, only a
 * `distance` near 0 counts. */
bool ica_near_duplicates_confirm(const struct ica_miniature *a, const struct ica_miniature *b,
                                 double distance);

/* Free everything and return to all zero. */
void ica_near_duplicates_clear(struct ica_near_duplicates *duplicates);

#endif
