/* SPDX-License-Identifier: Apache-2.0 */
/* Prim's algorithm on the complete graph of mutual reachability distances (Campello, Moulavi,
 * Sander 2013): the tree grows by the nearest row outside it, and only the distances from the row
 * that has just entered are looked at. It takes O(n^2) time, so it is for small sets. */
#include "domain/clustering/density/spanning_tree.h"

#include <math.h>
#include <string.h>

#include "base/order.h"
#include "base/scratch.h"
#include "domain/clustering/index_sort.h"

/* The lighter edge, or at equal weights the one between twins. */
static bool is_better(const struct ica_edge *edge, const struct ica_edge *other)
{
    return edge->weight < other->weight ||
           (edge->weight == other->weight && edge->twins && !other->twins);
}

/* The `n` edges are the best ones so far to the rows outside the tree, by ascending row. Offer each
 * the row that has just entered, and move the best of all before the others. */
static void grow(const struct ica_distance *distance, const double cores[], size_t entered,
                 struct ica_edge edges[], size_t n)
{
    size_t best = 0;
    for (size_t i = 0; i < n; i++) {
        double length = 0;
        ica_distance_block(distance, &entered, 1, &edges[i].b, 1, &length);
        const struct ica_edge edge = {.a = entered,
                                      .b = edges[i].b,
                                      .weight =
                                          fmax(length, fmax(cores[entered], cores[edges[i].b])),
                                      .twins = length == 0};
        edges[i] = is_better(&edge, &edges[i]) ? edge : edges[i];
        best = is_better(&edges[i], &edges[best]) ? i : best;
    }
    const struct ica_edge chosen = edges[best];
    memmove(edges + 1, edges, best * sizeof *edges);
    edges[0] = chosen;
}

enum ica_status ica_spanning_tree(const struct ica_distance *distance, size_t k,
                                  struct ica_edge *edges, struct ica_error *err)
{
    size_t n = distance->n;
    struct ica_scratch scratch = {0};
    size_t *rows = ica_scratch_array(&scratch, n, sizeof *rows);
    double *lengths = ica_scratch_array(&scratch, n, sizeof *lengths);
    double *cores = ica_scratch_array(&scratch, n, sizeof *cores);
    enum ica_status status = scratch.failed ? ica_error_nomem(err, "a spanning tree") : ICA_OK;
    if (!status) {
        ica_index_fill(rows, n);
        for (size_t row = 0; row < n; row++) {
            ica_distance_block(distance, &row, 1, rows, n, lengths);
            cores[row] = ica_nth_least(lengths, n, k); /* the row itself comes first */
        }
        for (size_t i = 0; i + 1 < n; i++) {
            edges[i] = (struct ica_edge){.b = i + 1, .weight = HUGE_VAL};
        }
        for (size_t i = 0; i + 1 < n; i++) {
            grow(distance, cores, i > 0 ? edges[i - 1].b : 0, edges + i, n - 1 - i);
        }
    }
    ica_scratch_clear(&scratch);
    return status;
}
