/* SPDX-License-Identifier: Apache-2.0 */
/* One task of the all-pairs search (pair_search.c). It compares a block of columns with the panel,
 * the current batch of rows. A wave is a set of tasks that run in parallel. */
#ifndef ICA_DOMAIN_CLUSTERING_DENSITY_PAIR_TASK_H
#define ICA_DOMAIN_CLUSTERING_DENSITY_PAIR_TASK_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "domain/clustering/density/pair_search.h"
#include "domain/vectors/byte_packs.h"
#include "domain/vectors/row_packs.h"

#define ICA_BLOCK_PACKS   4
#define ICA_BLOCK_COLUMNS (ICA_BLOCK_PACKS * ICA_PACK_ROWS)
#define ICA_TASK_PAIRS    8192 /* capacity of a task's buffers */

/* Greater than any dot product of unit vectors. */
#define ICA_UNREACHABLE 2.0F

/* A row of the panel and a column that were found to be close. */
struct ica_near_pair {
    uint32_t row;
    uint32_t column;
    double distance;
};

/* A block of columns against the panel. */
struct ica_pair_task {
    size_t first; /* index into todo[] */
    size_t n;
    bool overflowed;
    size_t n_edges;
    struct ica_reach_edge *edges; /* capacity ICA_TASK_PAIRS */
    size_t n_pairs;
    struct ica_near_pair *pairs; /* same capacity; for the neighbour lists of the panel's rows */
    struct ica_row_packs packs;  /* the block as packed floats, filled on demand */
    struct ica_byte_packs bytes; /* the block quantized, if the kernel has bounds */
};

/* The search state of one row. */
struct ica_pair_place {
    bool remains; /* not yet compared with all columns */
    bool wanted;  /* still to be in a panel */
    bool in_panel;
    bool met; /* already compared with the current panel */
};

/* State shared by the tasks of a wave. While they run, a task writes nothing but itself and the
 * lists and limits of its own columns that are not in the panel. */
struct ica_pair_work {
    const struct ica_pair_search *how;
    struct ica_reach_forest *forest;
    double error;                  /* rounding error bound of a dot product */
    struct ica_pair_place *places; /* per row */
    size_t n_wanted;
    size_t n_remain;
    uint32_t *panel; /* rows, in the order of the forest */
    size_t n_panel;
    struct ica_row_packs panel_packs;
    struct ica_byte_packs panel_bytes; /* if the kernel has bounds */
    float *limits;  /* per row: the smallest dot product that can enter its list */
    uint32_t *todo; /* columns not yet compared with the panel, in the order of the forest */
    size_t n_todo;
    struct ica_pair_task *tasks;
    size_t n_tasks;
    struct ica_reach_edge *pool; /* candidate edges since the forest's last update */
    size_t n_pool;
    size_t max_pool;
};

/* Run task number `i` of `context`, a struct ica_pair_work. */
void ica_pair_task_run(void *context, size_t i);

#endif
