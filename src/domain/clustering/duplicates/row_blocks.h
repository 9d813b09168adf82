/* SPDX-License-Identifier: Apache-2.0 */
/* Splits rows into blocks of similar ones by their sketches (short PCA projections), as a k-d tree
 * does. */
#ifndef ICA_DOMAIN_CLUSTERING_DUPLICATES_ROW_BLOCKS_H
#define ICA_DOMAIN_CLUSTERING_DUPLICATES_ROW_BLOCKS_H

#include <stddef.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/clustering/duplicates/sketch.h"

#define ICA_ROW_BLOCK 64 /* rows, at most */

/* The bounding box of a block's sketches. */
struct ica_row_box {
    float low[ICA_SKETCH_WIDTH];
    float high[ICA_SKETCH_WIDTH];
};

/* Starts all zero. */
struct ica_row_blocks {
    size_t *points;  /* owned: all sketch indices, block after block */
    size_t n_blocks; /* similar blocks are adjacent */
    size_t *begins;  /* owned, n_blocks + 1: offsets into `points` */
    size_t *offsets; /* owned, per block: offset into `values` */
    float *values;   /* owned: each block's sketches, laid out for ica_sketch_multiply() */
    struct ica_row_box *boxes; /* owned, per block */
};

/* Divide the rows, n >= 1, at the median of the column in which they differ most. A non-zero `seed`
 * picks among the top such columns. Reports progress as `n_rows` of `n_rows`. Fails with
 * ICA_ECANCELLED or ICA_ENOMEM; `*blocks` is then empty. */
enum ica_status ica_row_blocks_init(struct ica_row_blocks *blocks, const struct ica_sketch *sketch,
                                    unsigned seed, const struct ica_monitor *monitor, size_t n_rows,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* The step in `values` from one dimension of the block's sketches to the next. */
size_t ica_row_blocks_stride(const struct ica_row_blocks *blocks, size_t block);

/* Whether the boxes of two blocks are close enough to hold rows within that cosine distance. */
bool ica_row_blocks_near(const struct ica_row_blocks *blocks, size_t a, size_t b, double threshold);

/* Accepts an all-zero struct. */
void ica_row_blocks_clear(struct ica_row_blocks *blocks);

#endif
