/* SPDX-License-Identifier: Apache-2.0 */
/* Groups the known and the new images together, as `auto` would, and takes from that only where the
 * new ones belong. So they are compared with each other too, and a new kind can start a cluster
 * beside an old one that resembles it. */
#include "domain/clustering/growth/growth.h"

#include <inttypes.h>
#include <math.h>

#include "domain/clustering/auto/visual_groups.h"
#include "domain/clustering/canonical_order.h"
#include "domain/clustering/centroids.h"

struct growth {
    const struct ica_features *features;
    size_t n_known;
    int64_t *clusters; /* per row */
    int64_t next_id;
    /* The known clusters, numbered from 0 in the order of their ids. */
    int32_t *numbers; /* per row: its cluster's number, or ICA_NOISE */
    int64_t *ids;     /* per number */
    size_t *counts;   /* per number: its members in the current group; all zero between uses */
    size_t *present;  /* the numbers that the current group has */
    struct ica_centroids centroids;
    size_t *positions; /* per row: its row in the centroids, which sum in the order of content */
};

static enum ica_status check_input(const struct growth *self, struct ica_error *err)
{
    const struct ica_features *features = self->features;
    if (features->n > INT32_MAX || self->n_known > features->n || features->dim == 0) {
        return ica_error_set(
            err, ICA_EINVALID,
            "Expected at most %d images with embeddings, including the known ones.", INT32_MAX);
    }
    if (self->next_id < 0 || self->next_id > INT32_MAX) {
        return ica_error_set(err, ICA_EINVALID, "The next cluster id is out of range.");
    }
    for (size_t i = 0; i < self->n_known; i++) {
        if (self->clusters[i] < ICA_NO_CLUSTER || self->clusters[i] >= self->next_id) {
            return ica_error_set(err, ICA_EINVALID,
                                 "Image %zu is in cluster %" PRId64 ", but ids are 0 to %" PRId64
                                 ".",
                                 i, self->clusters[i], self->next_id - 1);
        }
    }
    return ica_features_check(features, err);
}

static enum ica_status sum_clusters(struct growth *self, struct ica_rows all,
                                    const struct ica_cosine_distance *rows,
                                    struct ica_scratch *scratch, struct ica_error *err)
{
    int32_t *labels = ica_scratch_array(scratch, all.n, sizeof *labels);
    self->numbers = ica_scratch_array(scratch, all.n, sizeof *self->numbers);
    self->ids = ica_scratch_array(scratch, all.n, sizeof *self->ids);
    self->counts = ica_scratch_array(scratch, all.n, sizeof *self->counts);
    self->present = ica_scratch_array(scratch, all.n, sizeof *self->present);
    self->positions = ica_scratch_array(scratch, all.n, sizeof *self->positions);
    for (size_t row = 0; row < all.n && !scratch->failed; row++) {
        self->numbers[row] = (int32_t)self->clusters[row];
    }
    const struct ica_row_groups known =
        ica_rows_divide(all, self->numbers, (size_t)self->next_id, scratch);
    if (scratch->failed) {
        return ica_error_nomem(err, "growing groups");
    }
    for (size_t c = 0; c < known.n; c++) {
        self->ids[c] = self->clusters[known.items[c].items[0]];
        for (size_t i = 0; i < known.items[c].n; i++) {
            self->numbers[known.items[c].items[i]] = (int32_t)c;
        }
    }
    for (size_t i = 0; i < all.n; i++) {
        labels[i] = self->numbers[all.items[i]];
        self->positions[all.items[i]] = i;
    }
    return ica_centroids_init(&self->centroids, rows, labels, known.n, err);
}

/* Identical images are adjacent. If they are in several clusters, the latest gets the new ones. */
static void join_twins(const struct growth *self, struct ica_rows all)
{
    for (size_t begin = 0, end = 0; begin < all.n; begin = end) {
        int64_t id = ICA_NO_CLUSTER;
        for (; end < all.n &&
               !ica_canonical_compare(self->features, all.items[begin], all.items[end]);
             end++) {
            id = self->clusters[all.items[end]] > id ? self->clusters[all.items[end]] : id;
        }
        for (size_t i = begin; i < end; i++) {
            if (all.items[i] >= self->n_known) {
                self->clusters[all.items[i]] = id;
            }
        }
    }
}

/* The known clusters may be finer than the group, so each image chooses among those that it has. */
static int64_t nearest_present(const struct growth *self, size_t n_present, size_t row)
{
    double least = HUGE_VAL;
    int64_t best = ICA_NO_CLUSTER;
    for (size_t i = 0; i < n_present; i++) {
        int64_t id = self->ids[self->present[i]];
        double distance =
            ica_centroids_distance(&self->centroids, self->positions[row], self->present[i]);
        if (distance < least || (distance == least && id < best)) {
            least = distance;
            best = id;
        }
    }
    return best;
}

/* A group is of a known kind if a good part of it is clustered, or it holds most of a cluster. A
 * few strays of other clusters do not make it so. */
static void place_group(struct growth *self, struct ica_rows group)
{
    size_t n_present = 0;
    size_t n_clustered = 0;
    size_t n_open = 0;
    bool has_new = false;
    bool holds_cluster = false;
    for (size_t i = 0; i < group.n; i++) {
        size_t row = group.items[i];
        int32_t number = self->numbers[row];
        n_open += self->clusters[row] == ICA_NO_CLUSTER;
        has_new |= self->clusters[row] == ICA_NO_CLUSTER && row >= self->n_known;
        if (number >= 0) {
            self->present[n_present] = (size_t)number;
            n_present += self->counts[number]++ == 0;
            n_clustered++;
            holds_cluster |= 2 * self->counts[number] > self->centroids.sizes[number];
        }
    }
    bool is_known = holds_cluster || 2 * n_clustered >= n_open;
    int64_t born = !is_known && has_new && n_open > 1 ? self->next_id++ : ICA_NO_CLUSTER;
    for (size_t i = 0; i < group.n; i++) {
        size_t row = group.items[i];
        if (self->clusters[row] == ICA_NO_CLUSTER) {
            self->clusters[row] =
                is_known && row >= self->n_known ? nearest_present(self, n_present, row) : born;
        }
    }
    for (size_t i = 0; i < n_present; i++) {
        self->counts[self->present[i]] = 0;
    }
}

enum ica_status ica_growth_run(const struct ica_features *features, size_t n_known,
                               struct ica_work work, int64_t clusters[], int64_t *next_id,
                               struct ica_error *err)
{
    struct growth self = {
        .features = features, .n_known = n_known, .clusters = clusters, .next_id = *next_id};
    enum ica_status status = check_input(&self, err);
    if (status || n_known == features->n) {
        return status;
    }
    for (size_t row = n_known; row < features->n; row++) {
        clusters[row] = ICA_NO_CLUSTER;
    }
    struct ica_visual_groups visual = {0};
    struct ica_cosine_distance rows = {0};
    struct ica_row_groups groups = {0};
    status = ica_visual_groups_find(features, work, &visual, err);
    if (!status) {
        groups = ica_rows_divide(visual.all, visual.groups, visual.n_groups, &visual.memory);
        status = ica_cosine_distance_init(&rows, features->embeddings, features->n, features->dim,
                                          visual.all.items, err);
    }
    status = status ? status : sum_clusters(&self, visual.all, &rows, &visual.memory, err);
    if (!status) {
        join_twins(&self, visual.all);
        for (size_t g = 0; g < groups.n; g++) {
            place_group(&self, groups.items[g]);
        }
        *next_id = self.next_id;
    }
    ica_centroids_clear(&self.centroids);
    ica_cosine_distance_clear(&rows);
    ica_visual_groups_clear(&visual);
    return status;
}
