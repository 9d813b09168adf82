/* SPDX-License-Identifier: Apache-2.0 */
/* Sketches: short PCA projections of embeddings, which quickly rule out distant pairs. */
#ifndef ICA_DOMAIN_CLUSTERING_DUPLICATES_SKETCH_H
#define ICA_DOMAIN_CLUSTERING_DUPLICATES_SKETCH_H

#include <stddef.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/vectors/cosine_distance.h"

#define ICA_SKETCH_MIN_AXES 32

/* Starts all zero. */
struct ica_sketch {
    size_t n;
    size_t width; /* the principal components, and one number for the rest of the row */
    /* Owned, n x width. The dot product of two, even that of a float kernel, is never less than the
     * cosine of the rows they stand for. */
    float *values;
    double error; /* how far a row's components, as a vector, may be from the exact ones */
};

/* Sketch the `n` rows points[i] of `rows`, none of which is all zero. With few rows the sketches
 * are all the same, as making good ones would take longer than they save. Fails with ICA_ENOMEM. */
enum ica_status ica_sketch_init(struct ica_sketch *sketch, const struct ica_cosine_distance *rows,
                                const size_t *points, size_t n, struct ica_parallel *parallel,
                                struct ica_error *err) ICA_MUST_CHECK;

/* Accepts an all-zero struct. */
void ica_sketch_clear(struct ica_sketch *sketch);

#endif
