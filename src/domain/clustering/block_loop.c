/* SPDX-License-Identifier: Apache-2.0 */
/* The blocks run in waves, since only the calling thread may call the monitor. */
#include "domain/clustering/block_loop.h"

#include <stdatomic.h>

#include "base/memory.h"
#include "domain/clustering/cancellation.h"

#define BLOCKS_PER_WORKER 8 /* blocks that a worker takes between two progress reports */

struct wave {
    const struct ica_block_loop *loop;
    size_t first_row;
    atomic_bool has_failed;
};

static void visit_block(void *context, size_t block)
{
    struct wave *wave = context;
    const struct ica_block_loop *loop = wave->loop;
    struct ica_scratch scratch = {0};
    size_t first = wave->first_row + block * loop->block_rows;
    loop->visit(loop->context, first, ica_size_min(loop->block_rows, loop->n_rows - first),
                &scratch);
    if (scratch.failed) {
        atomic_store(&wave->has_failed, true);
    }
    ica_scratch_clear(&scratch);
}

enum ica_status ica_block_loop_run(const struct ica_block_loop *loop, struct ica_work work,
                                   struct ica_error *err)
{
    size_t n_blocks = BLOCKS_PER_WORKER * (work.parallel ? work.parallel->n_workers : 1);
    struct wave wave = {.loop = loop};
    for (; wave.first_row < loop->n_rows; wave.first_row += n_blocks * loop->block_rows) {
        size_t done = loop->first_step + loop->n_steps * wave.first_row / loop->n_rows;
        enum ica_status status = ica_clustering_look(work.monitor, done, loop->total_steps, err);
        if (status) {
            return status;
        }
        size_t n_left = (loop->n_rows - wave.first_row + loop->block_rows - 1) / loop->block_rows;
        ica_parallel_run(work.parallel, ica_size_min(n_blocks, n_left), visit_block, &wave);
        if (atomic_load(&wave.has_failed)) {
            return ica_error_nomem(err, "comparing images");
        }
    }
    return ICA_OK;
}
