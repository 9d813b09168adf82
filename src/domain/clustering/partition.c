/* SPDX-License-Identifier: Apache-2.0 */
/* What a strategy finds: each row in one cluster or in none. */
#include "domain/clustering/partition.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"

enum ica_status ica_partition_init(struct ica_partition *partition, size_t n, struct ica_error *err)
{
    *partition = (struct ica_partition){
        .n = n,
        .labels = ica_array_new(n, sizeof *partition->labels),
        .probabilities = ica_array_new(n, sizeof *partition->probabilities),
        .outlier_scores = ica_array_new(n, sizeof *partition->outlier_scores),
        .persistence = ica_array_new(0, sizeof *partition->persistence),
    };
    if (!partition->labels || !partition->probabilities || !partition->outlier_scores ||
        !partition->persistence) {
        ica_partition_clear(partition);
        return ica_error_nomem(err, "the clustering");
    }
    return ICA_OK;
}

enum ica_status ica_partition_resize(struct ica_partition *partition, size_t n_clusters,
                                     struct ica_error *err)
{
    double *persistence = ica_array_new(n_clusters, sizeof *persistence);
    if (!persistence) {
        return ica_error_nomem(err, "the clusters");
    }
    size_t kept = n_clusters < partition->n_clusters ? n_clusters : partition->n_clusters;
    memcpy(persistence, partition->persistence, kept * sizeof *persistence);
    free(partition->persistence);
    partition->persistence = persistence;
    partition->n_clusters = n_clusters;
    return ICA_OK;
}

enum ica_status ica_partition_label(struct ica_partition *partition, const size_t *groups,
                                    size_t n_groups, struct ica_error *err)
{
    size_t n_clusters = 0;
    int32_t *labels = ica_array_new(n_groups, sizeof *labels); /* at first, the groups' sizes */
    if (!labels) {
        return ica_error_nomem(err, "the clusters");
    }
    for (size_t i = 0; i < partition->n; i++) {
        labels[groups[i]]++;
    }
    for (size_t g = 0; g < n_groups; g++) {
        labels[g] = labels[g] > 1 ? (int32_t)n_clusters++ : ICA_NOISE;
    }
    for (size_t i = 0; i < partition->n; i++) {
        partition->labels[i] = labels[groups[i]];
    }
    free(labels);
    return ica_partition_resize(partition, n_clusters, err);
}

enum ica_status ica_partition_compact(struct ica_partition *partition, struct ica_error *err)
{
    struct {
        bool has_rows;
        int32_t label;
    } *clusters = ica_array_new(partition->n_clusters, sizeof *clusters);
    if (!clusters) {
        return ica_error_nomem(err, "the clusters");
    }
    for (size_t i = 0; i < partition->n; i++) {
        if (partition->labels[i] != ICA_NOISE) {
            clusters[partition->labels[i]].has_rows = true;
        }
    }
    size_t n_kept = 0;
    for (size_t c = 0; c < partition->n_clusters; c++) {
        if (clusters[c].has_rows) {
            partition->persistence[n_kept] = partition->persistence[c];
            clusters[c].label = (int32_t)n_kept++;
        }
    }
    for (size_t i = 0; i < partition->n; i++) {
        if (partition->labels[i] != ICA_NOISE) {
            partition->labels[i] = clusters[partition->labels[i]].label;
        }
    }
    partition->n_clusters = n_kept;
    free(clusters);
    return ICA_OK;
}

size_t ica_partition_noise(const struct ica_partition *partition)
{
    size_t count = 0;
    for (size_t i = 0; i < partition->n; i++) {
        count += partition->labels[i] == ICA_NOISE;
    }
    return count;
}

struct ica_tally ica_partition_tally(const struct ica_partition *partition)
{
    return (struct ica_tally){partition->n_clusters, ica_partition_noise(partition)};
}

void ica_partition_clear(struct ica_partition *partition)
{
    free(partition->labels);
    free(partition->probabilities);
    free(partition->outlier_scores);
    free(partition->nearest);
    free(partition->persistence);
    free(partition->edges);
    *partition = (struct ica_partition){0};
}
