/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps images with a quality flag from representing their group. */
#include "domain/clustering/arrangement.h"

#include <stdlib.h>

#include "base/memory.h"
#include "domain/quality/quality.h"

static void replace_representatives(struct ica_cluster *cluster, const bool is_flagged[])
{
    size_t n = 1;
    cluster->medoid = cluster->representatives[0] = cluster->members[0];
    for (size_t i = 1; i < cluster->n_representatives; i++) {
        size_t row = cluster->representatives[i];
        if (!is_flagged[row] && row != cluster->medoid) {
            cluster->representatives[n++] = row;
        }
    }
    cluster->n_representatives = n;
}

enum ica_status ica_covers_avoid_flagged(struct ica_clustering *clustering, const bool is_flagged[],
                                         struct ica_error *err)
{
    size_t *scratch = ica_array_new(clustering->n, sizeof *scratch);
    if (!scratch) {
        return ica_error_nomem(err, "the covers");
    }
    for (size_t c = 0; c < clustering->n_clusters; c++) {
        struct ica_cluster *cluster = &clustering->clusters[c];
        ica_put_flagged_last(cluster->members, cluster->n_members, is_flagged, scratch);
        if (!is_flagged[cluster->members[0]]) {
            replace_representatives(cluster, is_flagged);
        }
    }
    for (size_t i = 0; i < clustering->hierarchy.n_nodes; i++) {
        struct ica_hierarchy_node *node = &clustering->hierarchy.nodes[i];
        ica_put_flagged_last(node->members, node->size, is_flagged, scratch);
    }
    free(scratch);
    return ICA_OK;
}
