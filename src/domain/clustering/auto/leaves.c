/* SPDX-License-Identifier: Apache-2.0 */
/* A large set is searched by its principal components, for twice as many neighbours as it needs.
 * The whole vectors then choose among these candidates. */
#include "domain/clustering/auto/leaves.h"

#include <math.h>
#include <string.h>

#include "base/large_array.h"
#include "base/memory.h"
#include "domain/clustering/block_loop.h"
#include "domain/clustering/index_sort.h"
#include "domain/clustering/neighbours/neighbour_graph.h"
#include "domain/vectors/subspace.h"

#define REDUCTION     5  /* numbers of a whole vector per principal component */
#define MIN_AXES      64 /* vectors that would keep fewer components are searched whole */
#define N_CANDIDATES  (2 * ICA_LEAF_NEIGHBOURS)
#define N_HOMES       4
#define MAX_ROUNDS    2
#define COPY_DISTANCE 0.1 /* near-duplicates are closer than this */

struct matrix {
    const float *numbers;
    size_t dim;
};

struct search {
    struct ica_leaves *leaves;
    struct ica_work work;
    struct matrix whole;
    struct matrix searched; /* the same, or its principal components */
    bool is_reduced;
    struct ica_large_array components;
    struct ica_cosine_distance distances; /* between the leaves' whole vectors */
    struct ica_neighbour_lists candidates;
};

struct reduction {
    struct ica_subspace subspace;
    const float **rows;
    float *components;
};

static void reduce_block(void *context, size_t first, size_t n, struct ica_scratch *scratch)
{
    const struct reduction *self = context;
    size_t n_axes = self->subspace.n_axes;
    float **components = ica_subspace_project(&self->subspace, self->rows + first, n, scratch);
    if (components) {
        memcpy(self->components + first * n_axes, components[0], n * n_axes * sizeof(float));
    }
}

/* Search by the principal components, instead of the whole vectors. */
static enum ica_status reduce(struct search *self, struct ica_error *err)
{
    size_t n = self->leaves->n;
    size_t dim = self->whole.dim;
    struct ica_scratch scratch = {0};
    self->components = ica_large_array_new(n, dim / REDUCTION);
    self->searched = (struct matrix){self->components.numbers, dim / REDUCTION};
    struct reduction reduction = {.rows = ica_scratch_array(&scratch, n, sizeof *reduction.rows),
                                  .components = self->components.numbers};
    if (reduction.rows) {
        for (size_t i = 0; i < n; i++) {
            reduction.rows[i] = self->whole.numbers + i * dim;
        }
        reduction.subspace = ica_subspace_find(reduction.rows, n, dim, self->searched.dim,
                                               self->work.parallel, &scratch);
    }
    const struct ica_block_loop loop = {.n_rows = n,
                                        .block_rows = ICA_PACK_ROWS,
                                        .visit = reduce_block,
                                        .context = &reduction,
                                        .total_steps = n};
    enum ica_status status = scratch.failed || !reduction.components
                                 ? ica_error_nomem(err, "the clustering")
                                 : ica_block_loop_run(&loop, self->work, err);
    ica_scratch_clear(&scratch);
    return status;
}

static enum ica_status measure(const struct ica_leaves *leaves, struct matrix matrix,
                               struct ica_cosine_distance *out, struct ica_error *err)
{
    ica_cosine_distance_clear(out);
    return ica_cosine_distance_init(out, matrix.numbers, leaves->n, matrix.dim, leaves->heads, err);
}

/* Find the candidates, or update them after a merge of copies. The update includes a round among
 * the neighbours' neighbours, which is the only one that a large set needs. */
static enum ica_status find_candidates(struct search *self, struct ica_error *err)
{
    size_t n = self->leaves->n;
    struct ica_cosine_distance rows = {0};
    const struct ica_graph_options options = {
        .k = ica_size_min(self->is_reduced ? N_CANDIDATES : ICA_LEAF_NEIGHBOURS, n - 1),
        .n_homes = N_HOMES,
        .max_rounds = self->is_reduced ? 0 : MAX_ROUNDS,
        .kernel = ica_product_kernel_best(),
        .is_rough = self->is_reduced,
        .work = self->work,
        .n_steps = n,
        .total_steps = n};
    enum ica_status status = measure(self->leaves, self->whole, &self->distances, err);
    status = status ? status : measure(self->leaves, self->searched, &rows, err);
    if (!status && self->candidates.n > 0) {
        status = ica_neighbour_graph_contract(&rows, &options, self->leaves->of,
                                              self->leaves->heads, &self->candidates, err);
    } else if (!status) {
        status = ica_neighbour_graph(&rows, &options, &self->candidates, err);
    }
    ica_cosine_distance_clear(&rows);
    return status;
}

static double distance_to(const struct search *self, size_t row, struct ica_neighbour other)
{
    return other.row == ICA_NO_NEIGHBOUR
               ? HUGE_VAL
               : ica_cosine_distance_pair(&self->distances, row, other.row);
}

/* The shots of a burst would link only to one another, and pass for a kind. An earlier one stands
 * for each, unless another stands for that, so that no chain forms. True if there were any. */
static bool merge_copies(struct search *self)
{
    struct ica_leaves *leaves = self->leaves;
    struct ica_neighbour_lists *lists = &self->candidates;
    size_t middle = ica_size_min(lists->k, ICA_LEAF_NEIGHBOURS) / 2;
    leaves->n = 0;
    for (size_t row = 0; row < lists->n; row++) {
        ica_neighbours_sort(lists, row);
        const struct ica_neighbour *near = ica_neighbours_of(lists, row);
        size_t j = 0;
        while (j < lists->k &&
               (near[j].row > row || leaves->heads[leaves->of[near[j].row]] != near[j].row)) {
            j++;
        }
        /* If most neighbours are nearly as close, this is no burst but a uniform kind. */
        if (j < lists->k && distance_to(self, row, near[j]) < COPY_DISTANCE &&
            distance_to(self, row, near[middle]) > 2 * COPY_DISTANCE) {
            leaves->of[row] = leaves->of[near[j].row];
        } else {
            leaves->heads[leaves->n] = row;
            leaves->of[row] = leaves->n++;
        }
    }
    return leaves->n < lists->n;
}

static enum ica_status run_search(struct search *self, struct ica_error *err)
{
    struct ica_leaves *leaves = self->leaves;
    enum ica_status status = find_candidates(self, err);
    if (!status && (merge_copies(self) || self->is_reduced) && leaves->n > 1) {
        status = find_candidates(self, err);
    }
    if (status || leaves->n < 2) {
        return status;
    }
    return ica_neighbour_graph_rank(&self->distances, &self->candidates,
                                    ica_size_min(ICA_LEAF_NEIGHBOURS, leaves->n - 1),
                                    self->work.parallel, &leaves->neighbours, err);
}

enum ica_status ica_leaves_find(const float vectors[], size_t n, size_t dim, struct ica_work work,
                                struct ica_scratch *memory, struct ica_leaves *out,
                                struct ica_error *err)
{
    *out = (struct ica_leaves){.n = n,
                               .of = ica_scratch_array(memory, n, sizeof *out->of),
                               .heads = ica_scratch_array(memory, n, sizeof *out->heads)};
    if (memory->failed) {
        return ica_error_nomem(err, "the clustering");
    }
    ica_index_fill(out->of, n);
    ica_index_fill(out->heads, n);
    struct search self = {.leaves = out,
                          .work = work,
                          .whole = {vectors, dim},
                          .searched = {vectors, dim},
                          .is_reduced = n > ICA_LARGE_SET && dim / REDUCTION >= MIN_AXES};
    enum ica_status status = self.is_reduced ? reduce(&self, err) : ICA_OK;
    if (!status && n > 1) {
        status = run_search(&self, err);
    }
    ica_cosine_distance_clear(&self.distances);
    ica_neighbour_lists_clear(&self.candidates);
    ica_large_array_clear(&self.components);
    return status;
}
