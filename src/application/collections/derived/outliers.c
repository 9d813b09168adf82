/* SPDX-License-Identifier: Apache-2.0 */
/* Finds outliers: scores how badly each image fits its group, and finds the nearest other group. */
#include "application/collections/derived/outliers.h"

#include <math.h>
#include <stdlib.h>

#include "application/collections/derived/derived_result.h"
#include "base/memory.h"
#include "base/top_k.h"
#include "domain/clustering/cancellation.h"
#include "domain/clustering/centroids.h"
#include "domain/clustering/partition.h"
#include "domain/clustering/rating.h"

#define NOT_SEARCHED INT64_MIN /* the nearest group is not computed yet */

/* How well images fit their groups. Rows are those of the vector table. */
struct fit {
    struct ica_vector_table *table; /* NULL until it is needed */
    const struct ica_decided_groups *groups;
    const struct ica_collection_image *images;
    int32_t *labels; /* per row: index of its group, or ICA_NOISE */
    double *scores;  /* per row */
    struct ica_cosine_distance distance;
    struct ica_centroids centroids;
};

static void fit_clear(struct fit *fit)
{
    ica_vector_table_release(fit->table);
    free(fit->labels);
    free(fit->scores);
    ica_centroids_clear(&fit->centroids);
    ica_cosine_distance_clear(&fit->distance);
}

/* Label the rows by the groups of their images. Hidden images are in none. */
static enum ica_status label(struct fit *fit, struct ica_error *err)
{
    const struct ica_vector_table *table = fit->table;
    int32_t *image_labels = ica_array_new(fit->groups->n, sizeof *image_labels);
    if (!image_labels) {
        return ica_error_nomem(err, "the groups of images");
    }
    for (size_t i = 0; i < fit->groups->n; i++) {
        image_labels[i] = ICA_NOISE;
    }
    for (size_t g = 0; g < fit->groups->n_groups; g++) {
        const struct ica_decided_group *group = &fit->groups->items[g];
        for (size_t m = 0; m < group->n_members; m++) {
            image_labels[group->members[m]] = (int32_t)g;
        }
    }
    for (size_t row = 0; row < table->n; row++) {
        size_t image = table->images[row];
        fit->labels[row] = fit->images[image].is_hidden ? ICA_NOISE : image_labels[image];
    }
    free(image_labels);
    return ICA_OK;
}

/* The outlier scores of ica_rate(), without its search for the next group. */
static enum ica_status score(struct fit *fit, struct ica_error *err)
{
    double *max_scores = ica_array_new(fit->groups->n_groups, sizeof *max_scores);
    if (!max_scores) {
        return ica_error_nomem(err, "the scores of images");
    }
    for (size_t row = 0; row < fit->table->n; row++) {
        int32_t group = fit->labels[row];
        if (group != ICA_NOISE) {
            fit->scores[row] =
                1 - ica_centroids_member_distance(&fit->centroids, row, (size_t)group);
            max_scores[group] = fmax(max_scores[group], fit->scores[row]);
        }
    }
    for (size_t row = 0; row < fit->table->n; row++) {
        int32_t group = fit->labels[row];
        fit->scores[row] =
            group == ICA_NOISE ? 1 : ica_outlier_score(fit->scores[row], max_scores[group]);
    }
    free(max_scores);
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

/* ---- The stored ratings: one per image of the snapshot ---- */

struct rating {
    double score;     /* negative for an image without an embedding */
    int64_t nearest;  /* nearest other group, or NOT_SEARCHED */
    int64_t is_shown; /* it is grouped and not hidden; 64 bits to avoid padding */
};

struct finder {
    struct ica_collections *collections;
    const struct ica_snapshot *snapshot;
    const struct ica_outlier_query *query;
    struct fit fit;
    struct rating *ratings;
    bool junk_stands_out;
};

static enum ica_status ensure_fit(struct finder *finder, struct ica_error *err)
{
    struct fit *fit = &finder->fit;
    enum ica_status status = ica_clustering_look(finder->query->monitor, 0, 1, err);
    if (status || fit->table) {
        return status;
    }
    status = ica_collections_vectors(finder->collections, finder->snapshot, &fit->table, err);
    fit->images = finder->snapshot->images->items;
    return status || fit->table->n == 0 ? status : fit_init(fit, err);
}

static enum ica_status rate(struct finder *finder, struct ica_error *err)
{
    const struct fit *fit = &finder->fit;
    size_t n = finder->snapshot->images->n;
    free(finder->ratings);
    finder->ratings = ica_array_new(n, sizeof *finder->ratings);
    if (!finder->ratings) {
        return ica_error_nomem(err, "the scores of images");
    }
    for (size_t i = 0; i < n; i++) {
        finder->ratings[i].score = -1;
    }
    enum ica_status status = ensure_fit(finder, err);
    for (size_t row = 0; !status && row < fit->table->n; row++) {
        int32_t group = fit->labels[row];
        finder->ratings[fit->table->images[row]] =
            (struct rating){fit->scores[row], NOT_SEARCHED, group != ICA_NOISE};
    }
    return status;
}

static bool is_junk(const struct finder *finder, size_t image)
{
    return finder->junk_stands_out && finder->ratings[image].score >= 0 &&
           ica_quality_is_junk(&finder->snapshot->images->items[image].quality);
}

static double score_of(const struct finder *finder, size_t image)
{
    return is_junk(finder, image) ? 1 : finder->ratings[image].score;
}

size_t ica_outliers_count_junk(const struct ica_snapshot_images *images)
{
    size_t n_junk = 0;
    for (size_t i = 0; i < images->n; i++) {
        n_junk += ica_quality_is_junk(&images->items[i].quality);
    }
    return ica_junk_stands_out(n_junk, images->n) ? n_junk : 0;
}

static bool is_wanted(const struct finder *finder, size_t image)
{
    const struct ica_outlier_query *query = finder->query;
    const struct rating *rating = &finder->ratings[image];
    bool is_listed = false;
    for (size_t i = 0; query->images && i < query->n_images && !is_listed; i++) {
        is_listed = query->images[i] == finder->snapshot->images->numbers[image];
    }
    bool is_shown = rating->is_shown ||
                    (is_junk(finder, image) && finder->fit.groups->groups[image] == ICA_NO_CLUSTER);
    return score_of(finder, image) >= fmax(query->threshold, 0) &&
           (query->images ? is_listed : is_shown);
}

static int compare(const void *a, const void *b)
{
    const struct ica_outlier *left = a;
    const struct ica_outlier *right = b;
    if (left->score != right->score) {
        return left->score > right->score ? -1 : 1;
    }
    return (left->image > right->image) - (left->image < right->image);
}

static size_t select_top(const struct finder *finder, struct ica_outlier out[])
{
    struct ica_top_k top = {out, 0, finder->query->limit, sizeof *out, compare};
    for (size_t i = 0; i < finder->snapshot->images->n; i++) {
        bool is_excluded = finder->snapshot->marks[i].is_aside && !finder->query->images;
        if (is_wanted(finder, i) && !is_excluded) {
            const struct rating *rating = &finder->ratings[i];
            ica_top_k_offer(&top, &(struct ica_outlier){i, score_of(finder, i), rating->nearest});
        }
    }
    ica_top_k_sort(&top);
    return top.n;
}

/* Searching all groups for all images would take far longer than the scores do. */
static enum ica_status add_nearest(struct finder *finder, struct ica_outlier *outlier,
                                   struct ica_error *err)
{
    enum ica_status status = ensure_fit(finder, err);
    if (status) {
        return status;
    }
    const struct ica_vector_table *table = finder->fit.table;
    const float *row = ica_vector_table_find(table, outlier->image);
    outlier->nearest =
        row ? find_nearest(&finder->fit, (size_t)(row - table->rows) / table->dim) : ICA_NO_CLUSTER;
    finder->ratings[outlier->image].nearest = outlier->nearest;
    return ICA_OK;
}

enum ica_status ica_outliers_find(struct ica_collections *collections,
                                  const struct ica_snapshot *snapshot,
                                  const struct ica_outlier_query *query, struct ica_outlier out[],
                                  size_t *n, struct ica_error *err)
{
    struct finder finder = {.collections = collections,
                            .snapshot = snapshot,
                            .query = query,
                            .junk_stands_out = ica_outliers_count_junk(snapshot->images) > 0,
                            .fit.groups = &snapshot->groups[query->grouping]};
    *n = 0;
    if (finder.fit.groups->n_groups == 0) {
        return ICA_OK;
    }
    const struct ica_derived_result stored =
        ica_derived_result_of_groups(collections, snapshot, query->grouping, "outliers");
    void *items = NULL;
    size_t n_items = 0;
    enum ica_status status =
        ica_derived_result_load(&stored, sizeof *finder.ratings, &items, &n_items, err);
    finder.ratings = items;
    if (!status && (!items || n_items != snapshot->images->n)) {
        status = rate(&finder, err);
    }
    *n = status ? 0 : select_top(&finder, out);
    for (size_t i = 0; i < *n && !status; i++) {
        status = out[i].nearest == NOT_SEARCHED ? add_nearest(&finder, &out[i], err) : ICA_OK;
    }
    if (!status && finder.fit.table) {
        ica_derived_result_save(&stored, sizeof *finder.ratings, finder.ratings,
                                snapshot->images->n);
    }
    fit_clear(&finder.fit);
    free(finder.ratings);
    return status;
}
