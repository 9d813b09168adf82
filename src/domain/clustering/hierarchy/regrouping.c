/* SPDX-License-Identifier: Apache-2.0 */
/* A cut of the dendrogram becomes a partition with numbers of its own: those of the strategy speak
 * of its own groups. */
#include "domain/clustering/hierarchy/dendrogram.h"

#include <stdlib.h>

#include "base/memory.h"
#include "domain/clustering/hierarchy/ward_tree.h"
#include "domain/clustering/rating.h"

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
    size_t *groups = ica_array_new(n, sizeof *groups);
    struct ica_edge *edges = ica_array_new(n, sizeof *edges);
    enum ica_status status = groups && edges ? ica_means_init_rows(&means, rows, err)
                                             : ica_error_nomem(err, "a dendrogram");
    if (status) {
        goto out;
    }
    status = ica_dendrogram_build(&means, partition, work, edges, &n_within, err);
    if (status) {
        goto out;
    }
    free(partition->edges);
    partition->edges = edges;
    edges = NULL;
    (void)ica_dendrogram_cut(partition->edges, n - n_groups, n, groups);
    status = ica_partition_label(partition, groups, n_groups, err);
    if (status) {
        goto out;
    }
    status = ica_rate(partition, rows, work, err);
out:
    ica_means_clear(&means);
    free(edges);
    free(groups);
    return status;
}
