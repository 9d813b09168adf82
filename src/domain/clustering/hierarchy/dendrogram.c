/* SPDX-License-Identifier: Apache-2.0 */
/* Some strategies find their groups as a cut of a tree; that tree then is the answer. Otherwise
 * Ward's method adds what the strategy's tree lacks: within each group from single rows up to the
 * group, the joins of all groups ordered by cost, and above that from the groups up to one. Joins
 * are in the order in which they are made, so any number of them is a clustering.
 *
 * Average linkage would leave the outliers and small groups alone until the end, so that coarse
 * cuts are one huge group and many tiny ones. 600 photos of 30 kinds of object, cut into the 9
 * kinds that those are of (insects, plants, instruments of music, ...): joining the groups by
 * average linkage came to an adjusted Rand index of 0.03, by Ward's method to 0.29, and the own
 * tree of `auto` to 0.39. */
#include "domain/clustering/hierarchy/dendrogram.h"

#include <string.h>

#include "base/scratch.h"
#include "domain/clustering/cancellation.h"
#include "domain/clustering/disjoint_sets.h"
#include "domain/clustering/hierarchy/ward_tree.h"
#include "domain/clustering/index_sort.h"

#define NONE SIZE_MAX

struct groups {
    size_t n;
    size_t n_groups;
    size_t *numbers; /* per row: its group, in the order of the lowest rows */
    size_t *begins;  /* per group, and one more: where its rows begin in `members` */
    size_t *members; /* ascending within a group */
    struct ica_scratch memory;
};

static void number_groups(struct groups *groups, const int32_t *labels, size_t n_labels,
                          size_t *known)
{
    for (size_t label = 0; label < n_labels; label++) {
        known[label] = NONE;
    }
    for (size_t i = 0; i < groups->n; i++) {
        bool alone = labels[i] < 0 || (size_t)labels[i] >= n_labels;
        size_t number = alone ? NONE : known[labels[i]];
        if (number == NONE) {
            number = groups->n_groups++;
        }
        if (!alone) {
            known[labels[i]] = number;
        }
        groups->numbers[i] = number;
    }
}

/* Clear `groups->memory` even after a failure. */
static enum ica_status groups_init(struct groups *groups, const int32_t *labels, size_t n,
                                   size_t n_labels, struct ica_error *err)
{
    *groups = (struct groups){.n = n};
    groups->numbers = ica_scratch_array(&groups->memory, n, sizeof *groups->numbers);
    groups->begins = ica_scratch_array(&groups->memory, n + 1, sizeof *groups->begins);
    groups->members = ica_scratch_array(&groups->memory, n, sizeof *groups->members);
    size_t *known = ica_scratch_array(&groups->memory, n_labels, sizeof *known);
    if (groups->memory.failed) {
        return ica_error_nomem(err, "a dendrogram");
    }
    number_groups(groups, labels, n_labels, known);
    ica_index_group(groups->numbers, n, groups->n_groups, groups->begins, groups->members);
    return ICA_OK;
}

/* As many edges of a tree as the groups need join their rows exactly if none crosses groups. */
static bool is_cut(const struct groups *groups, const struct ica_edge *edges)
{
    for (size_t i = 0; i < groups->n - groups->n_groups; i++) {
        if (groups->numbers[edges[i].a] != groups->numbers[edges[i].b]) {
            return false;
        }
    }
    return true;
}

/* Copy the joins within group `g`, and return their number. Identical rows are adjacent, and join
 * before all others. */
static size_t copy_joins(const struct groups *groups, size_t g, const struct ica_means *rows,
                         const struct ica_edge *joins, struct ica_edge *edges)
{
    size_t n = 0;
    for (size_t m = groups->begins[g]; joins && m < groups->begins[g + 1]; m++) {
        struct ica_edge edge = joins[groups->members[m]];
        if (edge.a > 0 && ica_cosine_distance_same(&rows->directions, edge.a - 1, edge.a)) {
            edge = (struct ica_edge){edge.a, edge.a - 1, 0, .twins = true};
        }
        if (edge.a != edge.b && groups->numbers[edge.b] == g) {
            edges[n++] = edge;
        }
    }
    return n;
}

static enum ica_status join_within(const struct groups *groups, const struct ica_means *rows,
                                   const struct ica_edge *joins, struct ica_work work,
                                   struct ica_edge *edges, struct ica_error *err)
{
    size_t n_edges = 0;
    for (size_t g = 0; g < groups->n_groups; g++) {
        size_t size = groups->begins[g + 1] - groups->begins[g];
        if (size == 1) {
            continue;
        }
        enum ica_status status = ica_clustering_look(work.monitor, groups->n, groups->n, err);
        if (!status && copy_joins(groups, g, rows, joins, edges + n_edges) < size - 1) {
            status = ica_ward_tree(rows, groups->members + groups->begins[g], size, work, groups->n,
                                   edges + n_edges, err);
        }
        if (status) {
            return status;
        }
        n_edges += size - 1;
    }
    return ica_edges_sort(edges, n_edges, err);
}

enum ica_status ica_dendrogram_above(const struct ica_means *rows, const size_t *members,
                                     const size_t *begins, size_t n, struct ica_work work,
                                     struct ica_edge *edges, struct ica_error *err)
{
    enum ica_status status = ica_clustering_look(work.monitor, rows->base.n, rows->base.n, err);
    return status
               ? status
               : ica_ward_tree_of_groups(rows, members, begins, n, work, rows->base.n, edges, err);
}

static enum ica_status join_above(const struct groups *groups, const struct ica_means *rows,
                                  const float *topics, struct ica_work work, struct ica_edge *edges,
                                  struct ica_error *err)
{
    struct ica_cosine_distance vectors = {0};
    struct ica_means means = {0};
    enum ica_status status = ICA_OK;
    if (topics) {
        status = ica_cosine_distance_init(&vectors, topics, groups->n, ICA_TOPIC_DIM, NULL, err);
        status = status ? status : ica_means_init_rows(&means, &vectors, err);
    }
    status = status ? status
                    : ica_dendrogram_above(topics ? &means : rows, groups->members, groups->begins,
                                           groups->n_groups, work, edges, err);
    ica_means_clear(&means);
    ica_cosine_distance_clear(&vectors);
    return status;
}

enum ica_status ica_dendrogram_build(const struct ica_means *rows,
                                     const struct ica_partition *partition, struct ica_work work,
                                     struct ica_edge *edges, size_t *n_within,
                                     struct ica_error *err)
{
    struct groups groups;
    size_t n = rows->base.n;
    enum ica_status status = groups_init(&groups, partition->labels, n, partition->n_clusters, err);
    if (status) {
        ica_scratch_clear(&groups.memory);
        return status;
    }
    *n_within = n - groups.n_groups;
    if (partition->edges && is_cut(&groups, partition->edges)) {
        memcpy(edges, partition->edges, (n - 1) * sizeof *edges);
    } else {
        status = join_within(&groups, rows, partition->joins, work, edges, err);
        status = status
                     ? status
                     : join_above(&groups, rows, partition->topics, work, edges + *n_within, err);
        for (size_t i = *n_within; !status && i + 1 < n; i++) {
            edges[i].a = groups.members[groups.begins[edges[i].a]];
            edges[i].b = groups.members[groups.begins[edges[i].b]];
        }
    }
    ica_scratch_clear(&groups.memory);
    return status;
}

size_t ica_dendrogram_cut(const struct ica_edge *edges, size_t n_merges, size_t n, size_t *groups)
{
    size_t n_groups = 0;
    ica_index_fill(groups, n);
    for (size_t i = 0; i < n_merges; i++) {
        size_t a = ica_forest_root(groups, edges[i].a);
        size_t b = ica_forest_root(groups, edges[i].b);
        groups[a > b ? a : b] = a > b ? b : a;
    }
    for (size_t i = 0; i < n; i++) {
        groups[i] = groups[i] == i ? n_groups++ : groups[groups[i]]; /* lower rows know theirs */
    }
    return n_groups;
}
