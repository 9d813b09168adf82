/* SPDX-License-Identifier: Apache-2.0 */
/* Chooses, group by group, between the pair model's clusters and the graph's communities.
 *
 * The pair model finds small kinds and lone images, but breaks up kinds that touch. Communities
 * keep those whole, but lump small kinds together. So a cluster stays if it is clearly separated,
 * and what remains of a community is a group if it is tight.
 *
 * The constants were chosen on the development sets of bench/bench_sets.py. */
#include "domain/clustering/auto/visual_groups.h"

#include <math.h>

#include "domain/clustering/auto/auto_clustering.h"
#include "domain/clustering/canonical_order.h"
#include "domain/vectors/dot.h"

#define MIN_GROUP_SIZE   3
#define GROUP_SIZE_SCALE 0.14 /* times the root of the set's size: 6 images of 400, 16 of 8,000 */
/* How much likelier a clear cluster's members belong with one another than with the next cluster.
 */
#define CLEAR_MARGIN 0.5
/* The mean cosine in a tight community. In those of ordinary photos it is 0.2 to 0.45. */
#define TIGHT_COSINE    0.46
#define ESTIMATE_EXCESS 0.13 /* estimated embeddings lack detail, so they are more alike */
#define LARGE_PART      21
#define APART_VARIANCE  0.7 /* parts that keep less of their cluster's variance are far apart */
#define STRAY_SHARE     0.6 /* an image with less of its community's mean cosine is left out */
#define SCREENFUL       30  /* as many images can be taken in at a glance */

struct chooser {
    struct ica_visual_groups *out;
    size_t *sizes;        /* per cluster */
    int32_t *communities; /* per row */
    double *sum;
};

size_t ica_min_group_size(size_t n_images)
{
    return MIN_GROUP_SIZE + (size_t)round(GROUP_SIZE_SCALE * sqrt((double)n_images));
}

static double margin_of(const struct ica_visual_groups *self, size_t row)
{
    return self->groups[row] == ICA_NOISE ? 0 : self->clusters.persistence[self->groups[row]];
}

static size_t size_of(const struct chooser *chooser, size_t row)
{
    return chooser->out->groups[row] == ICA_NOISE ? 1 : chooser->sizes[chooser->out->groups[row]];
}

static void drop_distinct(const struct ica_visual_groups *self, struct ica_rows *rows)
{
    size_t n = 0;
    for (size_t i = 0; i < rows->n; i++) {
        rows->items[n] = rows->items[i];
        n += !self->is_distinct[rows->items[i]];
    }
    rows->n = n;
}

/* The sum of the squared distances from the rows' unit embeddings to their mean. */
static double scatter(const struct chooser *chooser, struct ica_rows rows)
{
    double square = 0;
    ica_rows_sum(chooser->out->features, rows, chooser->sum);
    for (size_t k = 0; k < chooser->out->features->dim; k++) {
        square += chooser->sum[k] * chooser->sum[k];
    }
    return (double)rows.n - square / (double)rows.n;
}

/* Whether communities divide a cluster into several kinds, such as charts with lines and with dots.
 * They divide a single small kind too, so the parts must be large or far apart. */
static bool has_several_kinds(const struct chooser *chooser, struct ica_rows cluster)
{
    struct ica_visual_groups *self = chooser->out;
    struct ica_scratch scratch = {0};
    const struct ica_row_groups parts =
        ica_rows_divide(cluster, chooser->communities, self->loose.n, &scratch);
    size_t n_large = 0;
    size_t n_groups = 0;
    double within = 0;
    for (size_t p = 0; p < parts.n; p++) {
        n_large += parts.items[p].n >= LARGE_PART;
        n_groups += parts.items[p].n >= ica_min_group_size(self->all.n);
        within += scatter(chooser, parts.items[p]);
    }
    self->memory.failed |= scratch.failed;
    ica_scratch_clear(&scratch);
    return n_large > 1 || (n_groups > 1 && within / (double)(cluster.n - parts.n) <
                                               APART_VARIANCE * scatter(chooser, cluster) /
                                                   (double)(cluster.n - 1));
}

/* A few shots of one scene are a clear cluster too. So a tiny one counts only where its whole
 * community falls into clear clusters, as the views of a catalogue's products do. */
static void keep_clear_clusters(const struct chooser *chooser)
{
    struct ica_visual_groups *self = chooser->out;
    double *margins = ica_scratch_array(&self->memory, self->loose.n, sizeof *margins);
    for (size_t c = 0; margins && c < self->loose.n; c++) {
        const struct ica_rows rows = self->loose.items[c];
        for (size_t i = 0; i < rows.n; i++) {
            chooser->communities[rows.items[i]] = (int32_t)c;
            margins[c] += margin_of(self, rows.items[i]) / (double)rows.n;
        }
    }
    const struct ica_row_groups clusters =
        ica_rows_divide(self->all, self->groups, self->n_groups, &self->memory);
    for (size_t c = 0; margins && c < clusters.n; c++) {
        const struct ica_rows rows = clusters.items[c];
        bool is_clear = margin_of(self, rows.items[0]) >= CLEAR_MARGIN &&
                        (rows.n >= ica_min_group_size(self->all.n) ||
                         margins[chooser->communities[rows.items[0]]] >= CLEAR_MARGIN) &&
                        !has_several_kinds(chooser, rows);
        for (size_t i = 0; i < rows.n; i++) {
            self->is_distinct[rows.items[i]] = is_clear;
        }
    }
}

/* A row's mean cosine with the others of the `n` rows in the chooser's sum. */
static double closeness(const struct chooser *chooser, size_t row, size_t n)
{
    size_t dim = chooser->out->features->dim;
    const float *embedding = chooser->out->features->embeddings + row * dim;
    double length = sqrt(ica_dot(embedding, embedding, dim));
    return length > 0 ? (ica_dot_mixed(chooser->sum, embedding, dim) / length - 1) / (double)(n - 1)
                      : 0;
}

static void keep_if_tight(const struct chooser *chooser, struct ica_rows rows)
{
    struct ica_visual_groups *self = chooser->out;
    double mean = 0;
    ica_rows_sum(self->features, rows, chooser->sum);
    for (size_t i = 0; i < rows.n; i++) {
        mean += closeness(chooser, rows.items[i], rows.n) / (double)rows.n;
    }

    bool is_tight = mean >= TIGHT_COSINE + ESTIMATE_EXCESS * self->features->estimated_share;
    for (size_t i = 0; i < rows.n && is_tight; i++) {
        if (closeness(chooser, rows.items[i], rows.n) >= STRAY_SHARE * mean) {
            self->groups[rows.items[i]] = (int32_t)self->n_groups;
            self->is_distinct[rows.items[i]] = true;
        }
    }
    self->n_groups++;
}

/* A small set has too few images to elect names, so its clusters stay: all among 30 images, those
 * of four or more among 60. */
static void keep_readable_clusters(const struct chooser *chooser, struct ica_rows rows)
{
    for (size_t i = 0; i < rows.n; i++) {
        size_t size = size_of(chooser, rows.items[i]);
        chooser->out->is_distinct[rows.items[i]] =
            size <= SCREENFUL && sqrt((double)size) * SCREENFUL >= (double)chooser->out->all.n;
    }
}

static void choose(const struct chooser *chooser)
{
    struct ica_visual_groups *self = chooser->out;
    self->n_groups = self->clusters.n_clusters;
    for (size_t i = 0; i < self->all.n; i++) {
        int32_t cluster = self->groups[self->all.items[i]] = self->clusters.labels[i];
        if (cluster != ICA_NOISE) {
            chooser->sizes[cluster]++;
        }
    }
    keep_clear_clusters(chooser);
    size_t n_loose = 0;
    for (size_t c = 0; c < self->loose.n; c++) {
        struct ica_rows rows = self->loose.items[c];
        drop_distinct(self, &rows);
        if (rows.n >= ica_min_group_size(self->all.n)) {
            keep_if_tight(chooser, rows);
            drop_distinct(self, &rows);
        }
        keep_readable_clusters(chooser, rows);
        drop_distinct(self, &rows);
        if (rows.n > 0) {
            self->loose.items[n_loose++] = rows;
        }
    }
    self->loose.n = n_loose;
}

enum ica_status ica_visual_groups_find(const struct ica_features *features, size_t sample_size,
                                       struct ica_work work, struct ica_visual_groups *out,
                                       struct ica_error *err)
{
    size_t n = features->n;
    struct ica_scratch *memory = &out->memory;
    const struct chooser chooser = {out, ica_scratch_array(memory, n, sizeof(size_t)),
                                    ica_scratch_array(memory, n, sizeof(int32_t)),
                                    ica_scratch_array(memory, features->dim, sizeof(double))};
    size_t *order = ica_scratch_array(memory, n, sizeof *order);
    out->features = features;
    out->all = (struct ica_rows){order, n};
    out->groups = ica_scratch_array(memory, n, sizeof *out->groups);
    out->is_distinct = ica_scratch_array(memory, n, sizeof *out->is_distinct);
    if (memory->failed || ica_canonical_order(features, order, err)) {
        return ica_error_nomem(err, "the clustering");
    }
    struct ica_cosine_distance rows = {0};
    enum ica_status status =
        ica_cosine_distance_init(&rows, features->embeddings, n, features->dim, order, err);
    status = status ? status
                    : ica_auto_clustering_run(features, order, &rows, sample_size, work,
                                              &out->clusters, &out->certainty, err);
    ica_cosine_distance_clear(&rows);
    status =
        status ? status : ica_communities_find(features, out->all, work, memory, &out->loose, err);
    if (!status) {
        choose(&chooser);
    }
    return memory->failed ? ica_error_nomem(err, "the clustering") : status;
}

bool ica_visual_groups_are_clusters(const struct ica_visual_groups *self)
{
    size_t i = 0;
    while (i < self->all.n && self->groups[self->all.items[i]] == self->clusters.labels[i]) {
        i++;
    }
    return i == self->all.n;
}

void ica_visual_groups_clear(struct ica_visual_groups *self)
{
    ica_partition_clear(&self->clusters);
    ica_scratch_clear(&self->memory);
    *self = (struct ica_visual_groups){0};
}
