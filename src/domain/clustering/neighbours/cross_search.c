/* SPDX-License-Identifier: Apache-2.0 */
/* The exact nearest neighbours of a few rows among many others. */
#include "domain/clustering/neighbours/list_search.h"

#include <stdlib.h>

#include "base/memory.h"

#define BATCH     16 /* tasks between progress reports */
#define TASK_ROWS 64 /* each task packs all others, which costs as much as comparing 50 rows */

/* Compare each row with all others, some rows at a time. */
static enum ica_status search(const struct ica_list_search *lists, struct ica_work work,
                              const char *stage, struct ica_error *err)
{
    struct ica_list_task tasks[BATCH];
    size_t n = lists->lists->n;
    size_t n_others = lists->others->base.n;
    uint32_t *numbers = ica_array_new(n > n_others ? n : n_others, sizeof *numbers);
    enum ica_status status = numbers ? ICA_OK : ica_error_nomem(err, "the neighbours of images");
    for (size_t i = 0; !status && i < (n > n_others ? n : n_others); i++) {
        numbers[i] = (uint32_t)i;
    }
    for (size_t first = 0; !status && first < n;) {
        size_t n_tasks = 0;
        if (!ica_monitor_step(work.monitor, stage, first, n)) {
            status = ica_error_set(err, ICA_ECANCELLED, "The operation was cancelled.");
        }
        for (; !status && n_tasks < BATCH && first < n; first += TASK_ROWS) {
            tasks[n_tasks++] = (struct ica_list_task){
                .rows = numbers + first,
                .n_rows = ica_size_min(n - first, TASK_ROWS),
                .others = numbers,
                .n_others = n_others,
            };
        }
        if (!status) {
            status = ica_list_search_run(lists, tasks, n_tasks, err);
        }
    }
    free(numbers);
    return status;
}

enum ica_status ica_cross_search(const struct ica_cosine_distance *rows,
                                 const struct ica_cosine_distance *others, size_t k,
                                 struct ica_work work, const char *stage,
                                 struct ica_neighbour_lists *out, struct ica_error *err)
{
    const struct ica_list_search lists = {
        .rows = rows,
        .others = others,
        .kernel = ica_product_kernel_best(),
        .parallel = work.parallel,
        .lists = out,
    };
    enum ica_status status =
        ica_neighbour_lists_init(out, rows->base.n, ica_size_min(k, others->base.n), err);
    status = status ? status : search(&lists, work, stage, err);
    for (size_t i = 0; !status && i < rows->base.n; i++) {
        ica_neighbours_sort(out, i);
    }
    return status;
}
