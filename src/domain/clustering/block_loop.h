/* SPDX-License-Identifier: Apache-2.0 */
/* A parallel loop over blocks of rows that reports its progress and can be cancelled. */
#ifndef ICA_DOMAIN_CLUSTERING_BLOCK_LOOP_H
#define ICA_DOMAIN_CLUSTERING_BLOCK_LOOP_H

#include "base/error.h"
#include "base/parallel.h"
#include "base/scratch.h"

struct ica_block_loop {
    size_t n_rows;
    size_t block_rows; /* the last block may have fewer */
    /* Called from several threads at once. `scratch` is cleared after each block. */
    void (*visit)(void *context, size_t first, size_t n, struct ica_scratch *scratch);
    void *context;
    /* Progress goes from `first_step` to `first_step + n_steps` of `total_steps`. */
    size_t first_step, n_steps, total_steps;
};

/* Fails with ICA_ECANCELLED, or with ICA_ENOMEM if a block's `scratch` has failed. */
enum ica_status ica_block_loop_run(const struct ica_block_loop *loop, struct ica_work work,
                                   struct ica_error *err) ICA_MUST_CHECK;

#endif
