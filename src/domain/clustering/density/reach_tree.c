/* SPDX-License-Identifier: Apache-2.0 */
/* The nearest neighbours give the core distances and a first forest, which a scan of pairs improves
 * (edge_scan.h). The exact way compares every pair for both: O(n^2 dim) time, O(n k) memory. The
 * approximate way takes a graph of most neighbours, and scans only a few rows of each part that it
 * leaves apart. */
#include "domain/clustering/density/spanning_tree.h"

#include <math.h>
#include <stdlib.h>

#include "base/memory.h"
#include "domain/clustering/block_loop.h"
#include "domain/clustering/density/edge_scan.h"
#include "domain/clustering/density/reach_forest.h"
#include "domain/clustering/neighbours/list_search.h"
#include "domain/clustering/neighbours/neighbour_graph.h"

#define LEAST_NEIGHBOURS  10  /* per row: more join the first forest better */
#define MOST_DISTANT      2   /* no cosine distance is larger */
#define EXACT_BLOCK       192 /* rows whose neighbours one task finds */
#define APPROXIMATE_HOMES 3
#define APPROXIMATE_NEXT  9
#define PAIRS_PER_ROW     1000 /* that a search among representatives may cost */
#define RECALL_SAMPLE     192
#define NEIGHBOUR_SHARE   70 /* of the steps, in percent */

struct work {
    const struct ica_cosine_distance *rows;
    const struct ica_reach_tree_options *options;
    size_t n;
    struct ica_neighbour_lists lists; /* heaps, farthest first */
    double *cores;
    struct ica_reach_forest forest;
    uint32_t *chosen; /* the rows whose pairs are scanned */
    size_t n_chosen;
};

static size_t count_neighbours(const struct work *work)
{
    size_t least = ica_size_min(LEAST_NEIGHBOURS, work->n - 1);
    return work->options->k > least ? work->options->k : least;
}

static void search_block(void *context, size_t first, size_t n, struct ica_scratch *scratch)
{
    struct work *work = context;
    const struct ica_list_search search = {.rows = work->rows,
                                           .others = work->rows,
                                           .kernel = work->options->kernel,
                                           .lists = &work->lists};
    const struct ica_list_task task = {work->chosen + first, n, work->chosen, work->n_chosen};
    scratch->failed = ica_list_search_run(&search, &task, 1, NULL) != ICA_OK;
}

/* This chooses all rows. */
static enum ica_status find_all_neighbours(struct work *work, struct ica_error *err)
{
    const struct ica_block_loop loop = {work->n,
                                        EXACT_BLOCK,
                                        search_block,
                                        work,
                                        .n_steps = work->n * NEIGHBOUR_SHARE / 100,
                                        .total_steps = work->n};
    for (uint32_t row = 0; row < work->n; row++) {
        work->chosen[work->n_chosen++] = row;
    }
    enum ica_status status =
        ica_neighbour_lists_init(&work->lists, work->n, count_neighbours(work), err);
    return status ? status : ica_block_loop_run(&loop, work->options->work, err);
}

static enum ica_status find_most_neighbours(struct work *work, double *recall,
                                            struct ica_error *err)
{
    const struct ica_graph_options graph = {
        .k = count_neighbours(work),
        .n_homes = APPROXIMATE_HOMES,
        .n_next = APPROXIMATE_NEXT,
        .max_rounds = ICA_MAX_GRAPH_ROUNDS,
        .kernel = work->options->kernel,
        .work = work->options->work,
        .n_steps = work->n * NEIGHBOUR_SHARE / 100,
        .total_steps = work->n,
    };
    enum ica_status status = ica_neighbour_graph(work->rows, &graph, &work->lists, err);
    return status ? status
                  : ica_neighbour_graph_recall(work->rows, &work->lists, &graph, RECALL_SAMPLE,
                                               recall, err);
}

/* Where neighbours are missing, these are upper bounds of the core distances. */
static void take_cores(struct work *work)
{
    for (size_t row = 0; row < work->n; row++) {
        ica_neighbours_sort_heap(&work->lists, row);
        double distance =
            ica_neighbours_of(&work->lists, row)[work->lists.k - work->options->k].distance;
        work->cores[row] = fmin(distance, MOST_DISTANT);
    }
}

/* The forest of the edges to all neighbours: to the nearest of all rows first, then the second, so
 * that only n candidates are held at a time. */
static enum ica_status join_neighbours(struct work *work, struct ica_error *err)
{
    struct ica_reach_edge *candidates = ica_array_new(work->n, sizeof *candidates);
    if (!candidates) {
        return ica_error_nomem(err, "a spanning tree");
    }
    for (size_t place = work->lists.k; place-- > 0;) {
        size_t n_candidates = 0;
        for (size_t row = 0; row < work->n; row++) {
            struct ica_neighbour to = ica_neighbours_of(&work->lists, row)[place];
            if (to.row == ICA_NO_NEIGHBOUR) {
                continue;
            }
            struct ica_reach_edge edge = ica_reach_edge_make(row, to.row, work->cores, to.distance);
            if (ica_reach_forest_wants(&work->forest, &edge)) {
                candidates[n_candidates++] = edge;
            }
        }
        ica_reach_forest_add(&work->forest, candidates, n_candidates);
    }
    free(candidates);
    return ICA_OK;
}

/* Choose up to `most` rows of the part at the places from `begin` to `end`, evenly. */
static void choose_in_part(struct work *work, size_t begin, size_t end, size_t most)
{
    size_t size = end - begin;
    size_t n = size < most ? size : most;
    for (size_t i = 0; i < n; i++) {
        work->chosen[work->n_chosen++] = work->forest.order[begin + i * size / n];
    }
}

/* Choose representatives of the parts of the forest, if it has several. */
static void choose_in_parts(struct work *work)
{
    const uint32_t *gaps = work->forest.maxima[0];
    size_t n_parts = work->n - work->forest.n_edges;
    if (n_parts == 1) {
        return;
    }
    size_t in_all = (size_t)sqrt(2.0 * PAIRS_PER_ROW * (double)work->n);
    size_t most = in_all / n_parts > 1 ? in_all / n_parts : 1;
    for (size_t place = 0, begin = 0; place < work->n; place++) {
        if (gaps[place] == ICA_REACH_APART) { /* so it is at the end, too */
            choose_in_part(work, begin, place + 1, most);
            begin = place + 1;
        }
    }
}

static enum ica_status run(struct work *work, double *recall, struct ica_error *err)
{
    const struct ica_reach_tree_options *options = work->options;
    *recall = 1;
    enum ica_status status = options->approximate ? find_most_neighbours(work, recall, err)
                                                  : find_all_neighbours(work, err);
    if (status) {
        return status;
    }
    take_cores(work);
    status = ica_reach_forest_init(&work->forest, work->n, err);
    status = status ? status : join_neighbours(work, err);
    if (status) {
        return status;
    }
    if (options->approximate) {
        choose_in_parts(work);
    }
    const struct ica_edge_scan scan = {.rows = work->rows,
                                       .cores = work->cores,
                                       .chosen = work->chosen,
                                       .n_chosen = work->n_chosen,
                                       .kernel = options->kernel,
                                       .work = options->work,
                                       .first_step = work->n * NEIGHBOUR_SHARE / 100};
    return ica_edge_scan_run(&scan, &work->forest, err);
}

static void take_edges(const struct ica_reach_forest *forest, struct ica_edge *edges)
{
    for (size_t i = 0; i < forest->n_edges; i++) {
        edges[i] = (struct ica_edge){
            .a = forest->edges[i].low,
            .b = forest->edges[i].high,
            .weight = forest->edges[i].weight,
            .twins = forest->edges[i].distance == 0,
        };
    }
}

enum ica_status ica_reach_tree_find(const struct ica_cosine_distance *rows,
                                    const struct ica_reach_tree_options *options,
                                    struct ica_edge *edges, double *recall, struct ica_error *err)
{
    size_t n = rows->base.n;
    struct work work = {
        .rows = rows,
        .options = options,
        .n = n,
        .cores = ica_array_new(n, sizeof *work.cores),
        .chosen = ica_array_new(n, sizeof *work.chosen),
    };
    enum ica_status status = work.cores && work.chosen ? run(&work, recall, err)
                                                       : ica_error_nomem(err, "a spanning tree");
    if (!status) {
        take_edges(&work.forest, edges);
    }
    ica_reach_forest_clear(&work.forest);
    ica_neighbour_lists_clear(&work.lists);
    free(work.chosen);
    free(work.cores);
    return status;
}
