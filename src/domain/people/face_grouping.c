/* SPDX-License-Identifier: Apache-2.0 */
/* Groups faces by average linkage, with constraints. The mean cosine between two clusters is the
 * dot product of their mean vectors, so no matrix of distances is needed, and only clusters that
 * are near neighbours are compared. */
#include <math.h>
#include <string.h>

#include "base/scratch.h"
#include "domain/clustering/disjoint_sets.h"
#include "domain/clustering/index_sort.h"
#include "domain/clustering/neighbours/list_search.h"
#include "domain/clustering/neighbours/neighbour_graph.h"
#include "domain/people/faces.h"
#include "domain/stages.h"
#include "domain/vectors/dot.h"

/* The mean cosine at which two clusters are one person. People change with the years, whereas
 * siblings look alike on the same day, so with dates it falls as the photos lie further apart. */
#define UNDATED_COSINE   0.39
#define SAME_DAY_COSINE  0.48
#define FAR_APART_COSINE 0.38
#define FAR_APART_YEARS  10.0

/* Faces of one photo are different people, except in collages and mirrors. */
#define COLLAGE_MARGIN 0.25 /* one face this far above the threshold joins nevertheless */
#define COLLAGE_SHARE  0.05 /* the share of a cluster's faces that may be such exceptions */

#define N_NEIGHBOURS    10
#define MAX_EXACT_PAIRS 4e8 /* above this, neighbours are found approximately */
#define N_LEVELS        100 /* pairs are merged best first, to within 1 / N_LEVELS */
#define MAX_ROUNDS      8

/* One per face. Except for `next`, it is valid at the root of a cluster, whose vector is the mean.
 */
struct cluster {
    size_t next;    /* the members form a ring */
    size_t refused; /* a cluster that is in the same photos, or SIZE_MAX */
    int64_t id;     /* 0 if all its faces are new */
    const char *name;
    double n_dated;
    double year_sum;
    bool is_decided;
    bool has_changed;
};

struct grouping {
    struct ica_faces *faces;
    struct ica_work work;
    struct ica_disjoint_sets sets;
    struct cluster *clusters;
};

static float *mean_of(const struct grouping *self, size_t root)
{
    return self->faces->vectors + root * self->faces->dim;
}

/* How far the mean cosine of two clusters is above the threshold. */
static double margin_of(const struct grouping *self, size_t a, size_t b)
{
    const struct cluster *x = &self->clusters[a];
    const struct cluster *y = &self->clusters[b];
    double threshold = UNDATED_COSINE;
    if (x->n_dated > 0 && y->n_dated > 0) {
        double gap = fabs(x->year_sum / x->n_dated - y->year_sum / y->n_dated);
        double apart = fmin(gap / FAR_APART_YEARS, 1);
        threshold = SAME_DAY_COSINE + apart * (FAR_APART_COSINE - SAME_DAY_COSINE);
    }
    return ica_dot(mean_of(self, a), mean_of(self, b), self->faces->dim) - threshold;
}

static bool are_in_same_photos(const struct grouping *self, size_t large, size_t small)
{
    const struct ica_face *faces = self->faces->items;
    double n_allowed = COLLAGE_SHARE * (double)self->sets.sizes[small];
    size_t member = small;
    do {
        struct ica_face_range photo =
            ica_faces_of_image(self->faces, ica_annotation_image(faces[member].id));
        for (size_t other = photo.first; other < photo.end && !faces[member].is_former; other++) {
            n_allowed -=
                !faces[other].is_former && ica_disjoint_sets_root(&self->sets, other) == large;
        }
        member = self->clusters[member].next;
    } while (member != small && n_allowed >= 0);
    return n_allowed < 0;
}

static bool may_merge(const struct grouping *self, size_t large, size_t small, double margin)
{
    const struct cluster *x = &self->clusters[large];
    struct cluster *y = &self->clusters[small];
    if ((x->is_decided && y->is_decided) || (x->name && y->name && strcmp(x->name, y->name) != 0) ||
        y->refused == large) {
        return false;
    }
    bool is_collage = self->sets.sizes[small] == 1 && margin >= COLLAGE_MARGIN;
    y->refused = !is_collage && are_in_same_photos(self, large, small) ? large : y->refused;
    return y->refused != large;
}

static void merge(struct grouping *self, size_t large, size_t small)
{
    const struct cluster x = self->clusters[large];
    const struct cluster y = self->clusters[small];
    const float *from = mean_of(self, large);
    const float *towards = mean_of(self, small);
    float weight =
        (float)self->sets.sizes[small] / (float)(self->sets.sizes[large] + self->sets.sizes[small]);
    (void)ica_disjoint_sets_join(&self->sets, large, small);
    size_t root = ica_disjoint_sets_root(&self->sets, large);
    float *mean = mean_of(self, root);
    for (size_t k = 0; k < self->faces->dim; k++) {
        mean[k] = from[k] + weight * (towards[k] - from[k]);
    }
    self->clusters[root] = (struct cluster){.refused = x.refused,
                                            .id = y.is_decided || !x.id ? y.id : x.id,
                                            .name = x.name ? x.name : y.name,
                                            .n_dated = x.n_dated + y.n_dated,
                                            .year_sum = x.year_sum + y.year_sum,
                                            .is_decided = x.is_decided || y.is_decided};
    self->clusters[large].next = y.next;
    self->clusters[small].next = x.next;
}

/* Merge the clusters of two faces if their margin reaches `level`. Returns the margin if they are
 * to be tried again at a lower level, else -1. */
static double try_merge(struct grouping *self, size_t a, size_t b, double level)
{
    a = ica_disjoint_sets_root(&self->sets, a);
    b = ica_disjoint_sets_root(&self->sets, b);
    double margin = a == b ? -1 : margin_of(self, a, b);
    if (margin < level) {
        return margin;
    }
    size_t large = self->sets.sizes[a] >= self->sets.sizes[b] ? a : b;
    size_t small = a + b - large;
    if (may_merge(self, large, small, margin)) {
        merge(self, large, small);
        self->clusters[large].has_changed = self->clusters[small].has_changed = true;
    }
    return -1;
}

/* The nearest of the `n` clusters `roots`, at least for the first `n_changed`. */
static enum ica_status find_neighbours(const struct grouping *self, const size_t roots[],
                                       size_t n_changed, size_t n, struct ica_neighbour_lists *out,
                                       struct ica_error *err)
{
    const struct ica_faces *faces = self->faces;
    const struct ica_graph_options graph = {.k = N_NEIGHBOURS,
                                            .n_homes = 3,
                                            .n_next = 9,
                                            .max_rounds = 2,
                                            .kernel = ica_product_kernel_best(),
                                            .work = self->work,
                                            .n_steps = n,
                                            .total_steps = n};
    struct ica_cosine_distance all = {0};
    struct ica_cosine_distance changed = {0};
    enum ica_status status =
        ica_cosine_distance_init(&all, faces->vectors, n, faces->dim, roots, err);
    status = status ? status
                    : ica_cosine_distance_init(&changed, faces->vectors, n_changed, faces->dim,
                                               roots, err);
    if (!status) {
        status = (double)n_changed * (double)n > MAX_EXACT_PAIRS
                     ? ica_neighbour_graph(&all, &graph, out, err)
                     : ica_cross_search(&changed, &all, N_NEIGHBOURS + 1, self->work,
                                        ICA_STAGE_CLUSTERING, out, err);
    }
    ica_cosine_distance_clear(&all);
    ica_cosine_distance_clear(&changed);
    return status;
}

static enum ica_status merge_neighbours(struct grouping *self, const size_t roots[],
                                        size_t n_changed, size_t n, struct ica_error *err)
{
    struct ica_neighbour_lists lists = {0};
    enum ica_status status = find_neighbours(self, roots, n_changed, n, &lists, err);
    for (int step = N_LEVELS; step >= 0 && !status; step--) {
        double level = (double)step / N_LEVELS;
        for (size_t i = 0; i < n_changed * lists.k; i++) {
            /* After the first step, `distance` holds the pair's last known margin. */
            struct ica_neighbour *pair = &lists.items[i];
            if (pair->row != ICA_NO_NEIGHBOUR && (step == N_LEVELS || pair->distance >= level)) {
                pair->distance = try_merge(self, roots[i / lists.k], roots[pair->row], level);
            }
        }
    }
    ica_neighbour_lists_clear(&lists);
    return status;
}

/* A burst fills its faces' lists of neighbours, so merged clusters look for neighbours again. */
static enum ica_status merge_in_rounds(struct grouping *self, size_t roots[], struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (int round = 0; round < MAX_ROUNDS && !status; round++) {
        size_t n = 0;
        size_t n_changed = 0;
        for (size_t i = 0; i < self->faces->n; i++) {
            if (self->sets.parents[i] != i) {
                continue;
            }
            roots[n++] = i;
            if (self->clusters[i].has_changed) {
                roots[n - 1] = roots[n_changed];
                roots[n_changed++] = i;
            }
            self->clusters[i].has_changed = false;
        }
        status = n_changed > 0 && n > 1 ? merge_neighbours(self, roots, n_changed, n, err) : ICA_OK;
    }
    return status;
}

static int by_cluster(const void *context, size_t a, size_t b)
{
    const struct ica_face *faces = context;
    return (faces[a].cluster > faces[b].cluster) - (faces[a].cluster < faces[b].cluster);
}

/* `order` has the faces by cluster. */
static void restore_clusters(struct grouping *self, const size_t order[])
{
    const struct ica_face *faces = self->faces->items;
    for (size_t i = 0; i < self->faces->n; i++) {
        const struct ica_face *face = &faces[order[i]];
        double year = (double)face->year;
        self->clusters[order[i]] = (struct cluster){.next = order[i],
                                                    .refused = SIZE_MAX,
                                                    .id = face->cluster,
                                                    .name = face->name,
                                                    .n_dated = year > 0,
                                                    .year_sum = year,
                                                    .is_decided = face->is_decided,
                                                    .has_changed = !face->cluster};
        if (i > 0 && face->cluster && face->cluster == faces[order[i - 1]].cluster) {
            merge(self, ica_disjoint_sets_root(&self->sets, order[i - 1]), order[i]);
        }
    }
}

enum ica_status ica_faces_group(struct ica_faces *faces, struct ica_work work,
                                struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    struct grouping self = {
        faces, work, .clusters = ica_scratch_array(&scratch, faces->n, sizeof *self.clusters)};
    size_t *indices = ica_index_order(faces->n, by_cluster, faces->items, &scratch);
    enum ica_status status = scratch.failed ? ica_error_nomem(err, "the faces")
                                            : ica_disjoint_sets_init(&self.sets, faces->n, err);
    if (!status) {
        restore_clusters(&self, indices);
        status = merge_in_rounds(&self, indices, err);
    }
    for (size_t i = 0; i < faces->n && !status; i++) {
        struct cluster *cluster = &self.clusters[ica_disjoint_sets_root(&self.sets, i)];
        cluster->id = cluster->id ? cluster->id : ++faces->last_cluster;
        faces->items[i].cluster = cluster->id;
    }
    ica_disjoint_sets_clear(&self.sets);
    ica_scratch_clear(&scratch);
    return status;
}
