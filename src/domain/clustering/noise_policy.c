/* SPDX-License-Identifier: Apache-2.0 */
/* What becomes of the images that a strategy left in no cluster. */
#include "domain/clustering/noise_policy.h"

#include <stdlib.h>

#include "base/memory.h"
#include "domain/clustering/centroids.h"

/* One new cluster for all noise, or one for each row of it. */
static enum ica_status make_clusters(struct ica_partition *partition, bool is_one_group,
                                     struct ica_error *err)
{
    size_t n_clusters = partition->n_clusters;
    for (size_t i = 0; i < partition->n; i++) {
        if (partition->labels[i] == ICA_NOISE) {
            size_t label = is_one_group ? partition->n_clusters : n_clusters;
            partition->labels[i] = (int32_t)label;
            n_clusters = label + 1;
        }
    }
    return ica_partition_resize(partition, n_clusters, err);
}

static enum ica_status assign(struct ica_partition *partition,
                              const struct ica_cosine_distance *rows, struct ica_work work,
                              struct ica_error *err)
{
    struct ica_centroids centroids = {0};
    int32_t *nearest = ica_array_new(partition->n, sizeof *nearest);
    enum ica_status status = nearest ? ica_centroids_init(&centroids, rows, partition->labels,
                                                          partition->n_clusters, err)
                                     : ica_error_nomem(err, "assigning images");
    if (!status) {
        status = ica_centroids_nearest(&centroids, partition->labels, partition->n_clusters, work,
                                       nearest, err);
    }
    for (size_t i = 0; i < partition->n && !status; i++) {
        if (partition->labels[i] == ICA_NOISE) {
            partition->labels[i] = nearest[i];
        }
    }
    ica_centroids_clear(&centroids);
    free(nearest);
    free(partition->nearest); /* the clusters have changed */
    partition->nearest = NULL;
    return status;
}

enum ica_status ica_noise_policy_apply(struct ica_partition *partition,
                                       enum ica_noise_policy policy,
                                       const struct ica_cosine_distance *rows, struct ica_work work,
                                       struct ica_error *err)
{
    if (policy == ICA_NOISE_ASSIGN && partition->n_clusters > 0) {
        return assign(partition, rows, work, err);
    }
    return make_clusters(partition, policy == ICA_NOISE_GROUP, err);
}
