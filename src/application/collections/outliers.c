/* SPDX-License-Identifier: Apache-2.0 */
#include "application/collections/outliers.h"

#include <math.h>
#include <stdlib.h>

#include "base/memory.h"
#include "domain/clustering/centroids.h"
#include "domain/clustering/partition.h"
#include "domain/clustering/rating.h"

/* Rows are those of the table. */
struct fit {
    const struct ica_vector_table *table;
    const struct ica_decided_groups *groups;
    int32_t *labels; /* per row: index of its group, or ICA_NOISE */
    double *scores;  /* per row */
    struct ica_cosine_distance distance;
    struct ica_centroids centroids;
};

static void fit_clear(struct fit *fit)
{
    free(fit->labels);
    free(fit->scores);
    ica_centroids_clear(&fit->centroids);
    ica_cosine_distance_clear(&fit->distance);
}

/* Label the rows by the groups of their images. */
static enum ica_status label(struct fit *fit, struct ica_error *err)
{
    const struct ica_vector_table *table = fit->table;
    int32_t *of_images = ica_array_new(fit->groups->n, sizeof *of_images);
    if (!of_images) {
        return ica_error_nomem(err, "the groups of images");
    }
    for (size_t i = 0; i < fit->groups->n; i++) {
        of_images[i] = ICA_NOISE;
    }
    for (size_t g = 0; g < fit->groups->n_groups; g++) {
        const struct ica_decided_group *group = &fit->groups->items[g];
        for (size_t m = 0; m < group->n_members; m++) {
            of_images[group->members[m]] = (int32_t)g;
        }
    }
    for (size_t row = 0; row < table->n; row++) {
        fit->labels[row] = of_images[table->images[row]];
    }
    free(of_images);
    return ICA_OK;
}

/* The outlier scores of ica_rate(), without its search for the next group. */
static enum ica_status score(struct fit *fit, struct ica_error *err)
{
    double *most = ica_array_new(fit->groups->n_groups, sizeof *most);
    if (!most) {
        return ica_error_nomem(err, "the scores of images");
    }
    for (size_t row = 0; row < fit->table->n; row++) {
        int32_t group = fit->labels[row];
        if (group != ICA_NOISE) {
            fit->scores[row] =
                1 - ica_centroids_member_distance(&fit->centroids, row, (size_t)group);
            most[group] = fmax(most[group], fit->scores[row]);
        }
    }
    for (size_t row = 0; row < fit->table->n; row++) {
        int32_t group = fit->labels[row];
        fit->scores[row] =
            group == ICA_NOISE ? 1 : ica_outlier_score(fit->scores[row], most[group]);
    }
    free(most);
    return ICA_OK;
}

static enum ica_status fit_init(struct fit *fit, struct ica_error *err)
{
    const struct ica_vector_table *table = fit->table;
    fit->labels = ica_array_new(table->n, sizeof *fit->labels);
    fit->scores = ica_array_new(table->n, sizeof *fit->scores);
    enum ica_status status =
        fit->labels && fit->scores ? label(fit, err) : ica_error_nomem(err, "the scores of images");
    if (!status) {
        status =
            ica_cosine_distance_init(&fit->distance, table->rows, table->n, table->dim, NULL, err);
    }
    if (!status) {
        status = ica_centroids_init(&fit->centroids, &fit->distance, fit->labels,
                                    fit->groups->n_groups, err);
    }
    return status ? status : score(fit, err);
}

static int64_t find_nearest(const struct fit *fit, size_t row)
{
    int64_t nearest = ICA_NO_CLUSTER;
    double best = HUGE_VAL;
    for (size_t g = 0; g < fit->groups->n_groups; g++) {
        if (fit->groups->items[g].is_hidden || fit->labels[row] == (int32_t)g ||
            fit->centroids.sizes[g] == 0) {
            continue;
        }
        double distance = ica_centroids_distance(&fit->centroids, row, g);
        if (distance < best) {
            best = distance;
            nearest = fit->groups->items[g].id;
        }
    }
    return nearest;
}

static bool is_wanted(const struct fit *fit, const struct ica_outlier_query *query, size_t row,
                      int64_t number)
{
    bool is_listed = false;
    for (size_t i = 0; i < query->n_images && !is_listed; i++) {
        is_listed = query->images[i] == number;
    }
    int32_t group = fit->labels[row];
    return fit->scores[row] >= query->threshold &&
           (query->images ? is_listed : group != ICA_NOISE && !fit->groups->items[group].is_hidden);
}

struct candidate {
    size_t row; /* ascending by image */
    double score;
};

static int compare(const void *a, const void *b)
{
    const struct candidate *left = a;
    const struct candidate *right = b;
    return left->score != right->score ? (left->score < right->score ? 1 : -1)
                                       : (left->row > right->row) - (left->row < right->row);
}

static enum ica_status choose(const struct fit *fit, const struct ica_snapshot *snapshot,
                              const struct ica_outlier_query *query, struct ica_outlier out[],
                              size_t *n, struct ica_error *err)
{
    struct candidate *candidates = ica_array_new(fit->table->n, sizeof *candidates);
    size_t n_candidates = 0;
    if (!candidates) {
        return ica_error_nomem(err, "the outliers");
    }
    for (size_t row = 0; row < fit->table->n; row++) {
        if (is_wanted(fit, query, row, snapshot->images->numbers[fit->table->images[row]])) {
            candidates[n_candidates++] = (struct candidate){row, fit->scores[row]};
        }
    }
    qsort(candidates, n_candidates, sizeof *candidates, compare);
    *n = ica_size_min(n_candidates, query->limit);
    for (size_t i = 0; i < *n; i++) {
        size_t row = candidates[i].row;
        out[i] = (struct ica_outlier){fit->table->images[row], candidates[i].score,
                                      find_nearest(fit, row)};
    }
    free(candidates);
    return ICA_OK;
}

enum ica_status ica_outliers_find(struct ica_collections *collections,
                                  const struct ica_snapshot *snapshot,
                                  const struct ica_outlier_query *query, struct ica_outlier out[],
                                  size_t *n, struct ica_error *err)
{
    struct ica_vector_table *table;
    *n = 0;
    enum ica_status status = ica_collections_vectors(collections, snapshot, &table, err);
    if (status || table->n == 0 || snapshot->groups[query->grouping].n_groups == 0) {
        ica_vector_table_release(table);
        return status;
    }
    struct fit fit = {.table = table, .groups = &snapshot->groups[query->grouping]};
    status = fit_init(&fit, err);
    if (!status) {
        status = choose(&fit, snapshot, query, out, n, err);
    }
    fit_clear(&fit);
    ica_vector_table_release(table);
    return status;
}
