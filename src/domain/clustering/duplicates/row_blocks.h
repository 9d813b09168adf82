/* SPDX-License-Identifier: Apache-2.0 */
/* Splits rows into blocks of similar ones by their sketches (short PCA projections), as a k-d tree
 * does. */
#ifndef ICA_DOMAIN_CLUSTERING_DUPLICATES_ROW_BLOCKS_H
#define ICA_DOMAIN_CLUSTERING_DUPLICATES_ROW_BLOCKS_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/clustering/duplicates/sketch.h"
#include "domain/vectors/row_packs.h"

#define ICA_ROW_BLOCK ICA_PACK_ROWS /* rows; the last block may have fewer */

/* The bounding box of the first components of a block's sketches. */
struct ica_row_box {
    float low[ICA_SKETCH_MIN_AXES];
    float high[ICA_SKETCH_MIN_AXES];
};

/* Starts all zero. */
struct ica_row_blocks {
    size_t *points;             /* owned: the sketch indices, block after block */
    size_t n_blocks;            /* similar blocks are adjacent */
    size_t *begins;             /* owned, n_blocks + 1: offsets into `points` */
    struct ica_row_packs packs; /* per block: its sketches */
    struct ica_scratch memory;  /* owns the packs */
    double error;               /* bounds the rounding error of a sketch's components */
    struct ica_row_box *boxes;  /* owned, per block */
};

/* Divide the n >= 1 sketches `members`, or the first n if that is NULL, near the median of the
 * column in which they differ most. Reports progress as `n_rows` of `n_rows`. Fails with
 * ICA_ECANCELLED or ICA_ENOMEM; `*blocks` is then empty. */
enum ica_status ica_row_blocks_init(struct ica_row_blocks *blocks, const struct ica_sketch *sketch,
                                    const uint32_t members[], size_t n,
                                    const struct ica_monitor *monitor, size_t n_rows,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Whether the boxes of two blocks are close enough to hold rows within that cosine distance. */
bool ica_row_blocks_near(const struct ica_row_blocks *blocks, size_t a, size_t b, double threshold);

/* Accepts an all-zero struct. */
void ica_row_blocks_clear(struct ica_row_blocks *blocks);

#endif
