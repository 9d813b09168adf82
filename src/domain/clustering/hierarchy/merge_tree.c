/* SPDX-License-Identifier: Apache-2.0 */
/* From a spanning tree's edges to a dendrogram, with a union-find forest over the nodes. */
#include "domain/clustering/hierarchy/merge_tree.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "domain/clustering/disjoint_sets.h"
#include "domain/clustering/index_sort.h"

static int compare_edges(const void *context, size_t a, size_t b)
{
    const struct ica_edge *left = (const struct ica_edge *)context + a;
    const struct ica_edge *right = (const struct ica_edge *)context + b;
    if (left->weight != right->weight) {
        return left->weight < right->weight ? -1 : 1;
    }
    return (int)right->twins - (int)left->twins;
}

enum ica_status ica_edges_sort(struct ica_edge *edges, size_t n_edges, struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    const size_t *order = ica_index_order(n_edges, compare_edges, edges, &scratch);
    struct ica_edge *unsorted = ica_scratch_array(&scratch, n_edges, sizeof *unsorted);
    enum ica_status status = scratch.failed ? ica_error_nomem(err, "sorting edges") : ICA_OK;
    if (!status) {
        memcpy(unsorted, edges, n_edges * sizeof *edges);
        for (size_t i = 0; i < n_edges; i++) {
            edges[i] = unsorted[order[i]];
        }
    }
    ica_scratch_clear(&scratch);
    return status;
}

enum ica_status ica_merge_tree_build(const struct ica_edge *edges, size_t n,
                                     struct ica_merge *merges, struct ica_error *err)
{
    size_t *parents = ica_array_new(2 * n, sizeof *parents);
    if (!parents) {
        return ica_error_nomem(err, "a merge tree");
    }
    ica_index_fill(parents, 2 * n);
    for (size_t i = 0; i + 1 < n; i++) {
        size_t left = ica_forest_root(parents, edges[i].a);
        size_t right = ica_forest_root(parents, edges[i].b);
        merges[i] = (struct ica_merge){
            .left = left,
            .right = right,
            .height = edges[i].weight,
            .size =
                (left < n ? 1 : merges[left - n].size) + (right < n ? 1 : merges[right - n].size),
        };
        parents[left] = n + i;
        parents[right] = n + i;
    }
    free(parents);
    return ICA_OK;
}
