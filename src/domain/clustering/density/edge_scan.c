/* SPDX-License-Identifier: Apache-2.0 */
/* An edge can only improve a forest if it is lighter than the heaviest one on the path between its
 * ends. Products in float32 rule out nearly all pairs, and distances in double decide the others.
 *
 * A band of rows is compared with itself and all later rows, one pack of those per task. */
#include "domain/clustering/density/edge_scan.h"

#include <string.h>

#include "base/memory.h"
#include "domain/clustering/cancellation.h"
#include "domain/vectors/row_packs.h"

#define BAND_PACKS       8
#define BAND_ROWS        ((size_t)BAND_PACKS * ICA_PACK_ROWS)
#define TASK_PAIRS       (BAND_ROWS * ICA_PACK_ROWS)
#define TASKS_PER_WORKER 4

struct scanner {
    const struct ica_edge_scan *scan;
    struct ica_reach_forest *forest;
    double error; /* of a product */
    /* The band and the first task's columns begin at these indices of the chosen rows. */
    size_t band;
    size_t columns;
    struct ica_row_packs packs; /* the band's, then one per task */
    size_t max_tasks;
    struct ica_reach_edge *found; /* TASK_PAIRS per task */
    size_t *n_found;              /* per task */
    struct ica_reach_edge *pool;  /* found, but not yet in the forest */
    size_t n_pool;
};

/* Pack the chosen rows from `first` on, and return how many fit. */
static size_t fill_pack(const struct scanner *self, size_t first, size_t pack)
{
    const struct ica_edge_scan *scan = self->scan;
    size_t n = ica_size_min(scan->n_chosen - first, ICA_PACK_ROWS);
    ica_row_pack_fill(scan->kernel, scan->rows, scan->chosen + first, n,
                      ica_row_packs_at(&self->packs, pack));
    return n;
}

/* Whether the edge between two rows improves the forest; if so, it is in `*edge`. */
static bool is_light(const struct scanner *self, uint32_t a, uint32_t b, float product,
                     struct ica_reach_edge *edge)
{
    if (1 - (double)product - self->error > ica_reach_forest_heaviest(self->forest, a, b)) {
        return false;
    }
    double distance = ica_cosine_distance_pair(self->scan->rows, a, b);
    *edge = ica_reach_edge_make(a, b, self->scan->cores, distance);
    return ica_reach_forest_wants(self->forest, edge);
}

static void run_task(void *context, size_t task)
{
    const struct scanner *self = context;
    const uint32_t *chosen = self->scan->chosen;
    alignas(ICA_PACK_ALIGNMENT) float products[ICA_PACK_ROWS * ICA_PACK_ROWS];
    struct ica_reach_edge *found = self->found + task * TASK_PAIRS;
    size_t n_found = 0;
    size_t left = self->columns + task * ICA_PACK_ROWS;
    size_t right = left + fill_pack(self, left, BAND_PACKS + task);
    for (size_t pack = 0, top = self->band; pack < BAND_PACKS && top <= left;
         pack++, top += ICA_PACK_ROWS) {
        self->scan->kernel->multiply(ica_row_packs_at(&self->packs, pack),
                                     ica_row_packs_at(&self->packs, BAND_PACKS + task),
                                     self->packs.depth, products);
        for (size_t j = left; j < right; j++) {
            for (size_t i = top; i < top + ICA_PACK_ROWS && i < j; i++) {
                float product = products[(i - top) * ICA_PACK_ROWS + j - left];
                n_found += is_light(self, chosen[i], chosen[j], product, &found[n_found]);
            }
        }
    }
    self->n_found[task] = n_found;
}

/* Updating the forest takes O(n log n), so it waits for n edges. */
static void collect(struct scanner *self, size_t task)
{
    memcpy(self->pool + self->n_pool, self->found + task * TASK_PAIRS,
           self->n_found[task] * sizeof *self->pool);
    self->n_pool += self->n_found[task];
    if (self->n_pool >= self->forest->n) {
        ica_reach_forest_add(self->forest, self->pool, self->n_pool);
        self->n_pool = 0;
    }
}

static void scan_band(struct scanner *self)
{
    size_t n = self->scan->n_chosen;
    for (size_t pack = 0; pack < BAND_PACKS && pack < ica_pack_count(n - self->band); pack++) {
        (void)fill_pack(self, self->band + pack * ICA_PACK_ROWS, pack);
    }
    for (self->columns = self->band; self->columns < n;
         self->columns += self->max_tasks * ICA_PACK_ROWS) {
        size_t n_tasks = ica_size_min(self->max_tasks, ica_pack_count(n - self->columns));
        ica_parallel_run(self->scan->work.parallel, n_tasks, run_task, self);
        for (size_t task = 0; task < n_tasks; task++) {
            collect(self, task);
        }
    }
}

static enum ica_status report(const struct scanner *self, struct ica_error *err)
{
    const struct ica_edge_scan *scan = self->scan;
    size_t n_steps = self->forest->n;
    double rows_left = 1 - (double)self->band / (double)scan->n_chosen;
    double steps_left = rows_left * rows_left * (double)(n_steps - scan->first_step);
    return ica_clustering_look(scan->work.monitor, n_steps - (size_t)steps_left, n_steps, err);
}

enum ica_status ica_edge_scan_run(const struct ica_edge_scan *scan, struct ica_reach_forest *forest,
                                  struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    size_t max_tasks =
        TASKS_PER_WORKER * (scan->work.parallel ? scan->work.parallel->n_workers : 1);
    struct scanner self = {
        .scan = scan,
        .forest = forest,
        .error = ica_product_error(ica_pack_depth(scan->rows->dim)),
        .packs = ica_row_packs_new(BAND_PACKS + max_tasks, scan->rows->dim, &scratch),
        .max_tasks = max_tasks,
        .found = ica_scratch_array(&scratch, max_tasks, TASK_PAIRS * sizeof *self.found),
        .n_found = ica_scratch_array(&scratch, max_tasks, sizeof *self.n_found),
        .pool = ica_scratch_array(&scratch, forest->n + TASK_PAIRS, sizeof *self.pool),
    };
    enum ica_status status = scratch.failed ? ica_error_nomem(err, "a spanning tree") : ICA_OK;
    for (; self.band < scan->n_chosen && !status; self.band += BAND_ROWS) {
        scan_band(&self);
        status = report(&self, err);
    }
    ica_reach_forest_add(forest, self.pool, self.n_pool);
    ica_scratch_clear(&scratch);
    return status;
}
