/* SPDX-License-Identifier: Apache-2.0 */
/* How well images sit in clusters that come without numbers of their own. */
#include "domain/clustering/rating.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/scratch.h"
#include "domain/clustering/centroids.h"

#define NO_NEIGHBOUR 1.0 /* distance to the nearest other cluster where there is none */

static double share(double part, double whole)
{
    return whole > 0 ? fmin(fmax(part / whole, 0), 1) : 1;
}

double ica_outlier_score(double similarity, double most)
{
    return 1 - share(similarity, most);
}

/* Fill the numbers. Receives each image's mean distance to its own cluster, and per cluster the
 * most of 1 less that, starting at 0. */
static void rate(struct ica_partition *partition, const struct ica_centroids *centroids,
                 double *own_distances, double *most)
{
    const int32_t *nearest = partition->nearest;
    memset(partition->persistence, 0, partition->n_clusters * sizeof *partition->persistence);
    for (size_t i = 0; i < partition->n; i++) {
        int32_t label = partition->labels[i];
        double next = nearest[i] == ICA_NOISE
                          ? NO_NEIGHBOUR
                          : ica_centroids_distance(centroids, i, (size_t)nearest[i]);
        if (label == ICA_NOISE) {
            partition->probabilities[i] = 0;
            partition->outlier_scores[i] = fmin(next, 1);
            continue;
        }
        double own = ica_centroids_member_distance(centroids, i, (size_t)label);
        double larger = fmax(own, next);
        own_distances[i] = own;
        most[label] = fmax(most[label], 1 - own);
        partition->probabilities[i] = share(next, own + next);
        partition->persistence[label] +=
            larger > 0 ? (next - own) / larger / (double)centroids->sizes[label] : 0;
    }
    for (size_t i = 0; i < partition->n; i++) {
        int32_t label = partition->labels[i];
        if (label != ICA_NOISE) {
            partition->outlier_scores[i] = ica_outlier_score(1 - own_distances[i], most[label]);
        }
    }
    for (size_t c = 0; c < partition->n_clusters; c++) {
        partition->persistence[c] = fmax(0, partition->persistence[c]);
    }
}

enum ica_status ica_rate(struct ica_partition *partition, const struct ica_cosine_distance *rows,
                         struct ica_work work, struct ica_error *err)
{
    size_t n_clusters = partition->n_clusters;
    struct ica_centroids centroids = {0};
    struct ica_scratch scratch = {0};
    free(partition->nearest);
    partition->nearest = ica_array_new(partition->n, sizeof *partition->nearest);
    double *own_distances = ica_scratch_array(&scratch, partition->n, sizeof *own_distances);
    double *most = ica_scratch_array(&scratch, n_clusters, sizeof *most);
    enum ica_status status =
        scratch.failed || !partition->nearest
            ? ica_error_nomem(err, "rating images")
            : ica_centroids_init(&centroids, rows, partition->labels, n_clusters, err);
    if (!status) {
        centroids.is_sequence = partition->is_sequence;
        status = ica_centroids_nearest(&centroids, partition->labels, n_clusters, work,
                                       partition->nearest, err);
    }
    if (!status) {
        rate(partition, &centroids, own_distances, most);
    }
    ica_centroids_clear(&centroids);
    ica_scratch_clear(&scratch);
    return status;
}
