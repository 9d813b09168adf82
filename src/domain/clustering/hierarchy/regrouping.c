/* SPDX-License-Identifier: Apache-2.0 */
/* A cut of the dendrogram becomes a partition with numbers of its own: those of the strategy speak
 * of its own groups. */
#include "domain/clustering/hierarchy/dendrogram.h"

#include <stdlib.h>

#include "base/memory.h"
#include "domain/clustering/hierarchy/ward_tree.h"
#include "domain/clustering/rating.h"

enum ica_status ica_cut_own_tree(struct ica_partition *partition, size_t n_groups,
                                 const struct ica_cosine_distance *rows, struct ica_work work,
                                 struct ica_error *err)
{
    size_t *groups = ica_array_new(partition->n, sizeof *groups);
    if (!groups) {
        return ica_error_nomem(err, "the clusters");
    }
    (void)ica_dendrogram_cut(partition->edges, partition->n - n_groups, partition->n, groups);
    enum ica_status status = ica_partition_label(partition, groups, n_groups, err);
    free(groups);
    return status ? status : ica_rate(partition, rows, work, err);
}

enum ica_status ica_regroup(struct ica_partition *partition, size_t n_groups,
                            const struct ica_cosine_distance *rows, struct ica_work work,
                            struct ica_error *err)
{
    size_t n = partition->n;
    if (n_groups == partition->n_clusters + ica_partition_noise(partition)) {
        return ICA_OK;
    }
    size_t n_within;
    struct ica_means means = {0};
    struct ica_edge *edges = ica_array_new(n, sizeof *edges);
    enum ica_status status =
        edges ? ica_means_init_rows(&means, rows, err) : ica_error_nomem(err, "a dendrogram");
    status = status ? status : ica_dendrogram_build(&means, partition, work, edges, &n_within, err);
    ica_means_clear(&means);
    if (status) {
        free(edges);
        return status;
    }
    free(partition->edges);
    partition->edges = edges;
    return ica_cut_own_tree(partition, n_groups, rows, work, err);
}
