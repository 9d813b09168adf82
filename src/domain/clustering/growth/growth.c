/* SPDX-License-Identifier: Apache-2.0 */
/* The known and the new images are grouped together, which decides only where the new ones belong.
 * So they are compared with each other too, and a new kind can start a cluster beside an old one
 * that resembles it. */
#include "domain/clustering/growth/growth.h"

#include <inttypes.h>
#include <math.h>

#include "domain/clustering/canonical_order.h"
#include "domain/clustering/centroids.h"
#include "domain/clustering/neighbours/list_search.h"
#include "domain/stages.h"

/* ---- Choosing the known images ----
 * These are the new images' neighbours, some members of their clusters, and a sample of all. */

#define NEIGHBOURS    8  /* per new image */
#define NEAR_CLUSTERS 3  /* the clusters of this many nearest neighbours are sampled */
#define MEMBERS       16 /* the sample size per such cluster */

/* Whether the element of that rank is one of `quota` that are spread evenly over `size`. */
static bool is_sampled(size_t rank, size_t size, size_t quota)
{
    return quota >= size || rank * quota / size != (rank + 1) * quota / size;
}

static enum ica_status find_neighbours(const struct ica_features *features, struct ica_rows added,
                                       struct ica_rows known, struct ica_work work,
                                       struct ica_neighbour_lists *out, struct ica_error *err)
{
    struct ica_cosine_distance from = {0};
    struct ica_cosine_distance to = {0};
    const float *all = features->embeddings;
    size_t dim = features->dim;
    enum ica_status status = ica_cosine_distance_init(&from, all, added.n, dim, added.items, err);
    status = status ? status : ica_cosine_distance_init(&to, all, known.n, dim, known.items, err);
    status = status
                 ? status
                 : ica_cross_search(&from, &to, NEIGHBOURS, work, ICA_STAGE_CLUSTERING, out, err);
    ica_cosine_distance_clear(&from);
    ica_cosine_distance_clear(&to);
    return status;
}

enum ica_status ica_growth_choose(const struct ica_features *features,
                                  const struct ica_growth_row rows[], size_t n_ids,
                                  struct ica_work work, bool chosen[], struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    struct ica_neighbour_lists near = {0};
    struct ica_rows known = {ica_scratch_array(&scratch, features->n, sizeof(size_t)), 0};
    struct ica_rows added = {ica_scratch_array(&scratch, features->n, sizeof(size_t)), 0};
    struct sample {
        size_t size, rank, quota;
    } *samples = ica_scratch_array(&scratch, n_ids + 1, sizeof *samples); /* per id + 1 */
    enum ica_status status = scratch.failed ? ica_error_nomem(err, "growing groups") : ICA_OK;
    for (size_t row = 0; row < features->n && !scratch.failed; row++) {
        struct ica_rows *part = rows[row].is_new ? &added : &known;
        part->items[part->n++] = row;
        samples[rows[row].cluster + 1].size++;
        chosen[row] = rows[row].is_new;
    }
    if (known.n > ICA_GROWTH_BACKGROUND) {
        status = find_neighbours(features, added, known, work, &near, err);
    }
    for (size_t i = 0; i < near.n && !status; i++) {
        const struct ica_neighbour *list = ica_neighbours_of(&near, i);
        for (size_t j = 0; j < near.k && list[j].row != ICA_NO_NEIGHBOUR; j++) {
            size_t row = known.items[list[j].row];
            chosen[row] = true;
            if (j < NEAR_CLUSTERS) {
                samples[rows[row].cluster + 1].quota = MEMBERS;
            }
        }
    }
    for (size_t i = 0; i < known.n; i++) {
        struct sample *own = &samples[rows[known.items[i]].cluster + 1];
        chosen[known.items[i]] |= is_sampled(own->rank++, own->size, own->quota) ||
                                  is_sampled(i, known.n, ICA_GROWTH_BACKGROUND);
    }
    ica_neighbour_lists_clear(&near);
    ica_scratch_clear(&scratch);
    return status;
}

/* ---- Placing the new images ---- */

/* What the current group has of a known cluster. */
struct share {
    size_t n_staying;
    size_t n_leaving;
};

struct growth {
    const struct ica_features *features;
    struct ica_growth_row *rows;
    int64_t next_id;
    /* The known clusters, numbered from 0 in the order of their ids. */
    int32_t *numbers;     /* per row: its cluster's number, or ICA_NOISE */
    int64_t *ids;         /* per number */
    struct share *shares; /* per number; all zero between uses */
    size_t *present;      /* the numbers that the current group has */
    struct ica_centroids centroids;
    size_t *positions; /* per row: its row in the centroids, which sum in the order of content */
};

static enum ica_status check_input(const struct growth *self, struct ica_error *err)
{
    if (self->next_id < 0 || self->next_id > INT32_MAX) {
        return ica_error_set(err, ICA_EINVALID, "The next cluster id is out of range.");
    }
    for (size_t i = 0; i < self->features->n; i++) {
        if (self->rows[i].cluster < ICA_NO_CLUSTER || self->rows[i].cluster >= self->next_id) {
            return ica_error_set(err, ICA_EINVALID,
                                 "Image %zu is in cluster %" PRId64 ", but ids are 0 to %" PRId64
                                 ".",
                                 i, self->rows[i].cluster, self->next_id - 1);
        }
    }
    return ICA_OK;
}

static enum ica_status sum_clusters(struct growth *self, struct ica_rows all,
                                    const struct ica_cosine_distance *rows,
                                    struct ica_scratch *scratch, struct ica_error *err)
{
    int32_t *labels = ica_scratch_array(scratch, all.n, sizeof *labels);
    self->numbers = ica_scratch_array(scratch, all.n, sizeof *self->numbers);
    self->ids = ica_scratch_array(scratch, all.n, sizeof *self->ids);
    self->shares = ica_scratch_array(scratch, all.n, sizeof *self->shares);
    self->present = ica_scratch_array(scratch, all.n, sizeof *self->present);
    self->positions = ica_scratch_array(scratch, all.n, sizeof *self->positions);
    for (size_t row = 0; row < all.n && !scratch->failed; row++) {
        self->numbers[row] = (int32_t)self->rows[row].cluster;
    }
    const struct ica_row_groups known =
        ica_rows_divide(all, self->numbers, (size_t)self->next_id, scratch);
    if (scratch->failed) {
        return ica_error_nomem(err, "growing groups");
    }
    for (size_t c = 0; c < known.n; c++) {
        self->ids[c] = self->rows[known.items[c].items[0]].cluster;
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
            const struct ica_growth_row *row = &self->rows[all.items[end]];
            id = !row->is_new && row->cluster > id ? row->cluster : id;
        }
        for (size_t i = begin; i < end; i++) {
            if (self->rows[all.items[i]].is_new && id != ICA_NO_CLUSTER) {
                self->rows[all.items[i]].cluster = id;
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
 * few strays of other clusters do not make it so. Images that may leave a broad cluster keep its id
 * only if they are nearly all of it: four giraffes leave three other "animals". */
static void place_group(struct growth *self, struct ica_rows group)
{
    size_t n_present = 0;
    size_t n_clustered = 0;
    size_t n_open = 0;
    bool has_new = false;
    bool holds_cluster = false;
    for (size_t i = 0; i < group.n; i++) {
        const struct ica_growth_row *row = &self->rows[group.items[i]];
        int32_t number = self->numbers[group.items[i]];
        n_open += row->cluster == ICA_NO_CLUSTER || row->may_leave;
        has_new |= row->cluster == ICA_NO_CLUSTER && row->is_new;
        if (number >= 0) {
            struct share *share = &self->shares[number];
            self->present[n_present] = (size_t)number;
            n_present += share->n_staying + share->n_leaving == 0;
            share->n_staying += !row->may_leave;
            share->n_leaving += row->may_leave;
            n_clustered += !row->may_leave;
            size_t size = self->centroids.sizes[number];
            holds_cluster |= 2 * share->n_staying > size || 4 * share->n_leaving > 3 * size;
        }
    }
    bool is_known = holds_cluster || 2 * n_clustered >= n_open;
    int64_t born = !is_known && has_new && n_open > 1 ? self->next_id++ : ICA_NO_CLUSTER;
    for (size_t i = 0; i < group.n; i++) {
        struct ica_growth_row *row = &self->rows[group.items[i]];
        if (born != ICA_NO_CLUSTER && (row->cluster == ICA_NO_CLUSTER || row->may_leave)) {
            row->cluster = born;
        } else if (row->cluster == ICA_NO_CLUSTER && row->is_new) {
            row->cluster = nearest_present(self, n_present, group.items[i]);
        }
    }
    for (size_t i = 0; i < n_present; i++) {
        self->shares[self->present[i]] = (struct share){0};
    }
}

enum ica_status ica_growth_place(struct ica_visual_groups *found, struct ica_growth_row rows[],
                                 int64_t *next_id, struct ica_error *err)
{
    const struct ica_features *features = found->features;
    struct growth self = {.features = features, .rows = rows, .next_id = *next_id};
    struct ica_cosine_distance distances = {0};
    const struct ica_row_groups groups =
        ica_rows_divide(found->all, found->groups, found->n_groups, &found->memory);
    enum ica_status status = check_input(&self, err);
    if (!status) {
        status = ica_cosine_distance_init(&distances, features->embeddings, features->n,
                                          features->dim, found->all.items, err);
    }
    status = status ? status : sum_clusters(&self, found->all, &distances, &found->memory, err);
    if (!status) {
        join_twins(&self, found->all);
        for (size_t g = 0; g < groups.n; g++) {
            place_group(&self, groups.items[g]);
        }
        *next_id = self.next_id;
    }
    ica_centroids_clear(&self.centroids);
    ica_cosine_distance_clear(&distances);
    return status;
}
