/* SPDX-License-Identifier: Apache-2.0 */
/* How a set grows:
 *
 *   1. check that all numbers are finite and all ids in range
 *   2. put the images into an order by content                  canonical_order.h
 *   3. think the decisions through: units of images             constraints.h
 *   4. the same image twice is one thing, unless decided otherwise
 *   5. the others join clusters, or each other                  growth_steps.h
 *   6. ids for the clusters that are born, and what changed
 *
 * Clusters that there are take part as they are, so ids and members stay whatever comes; only
 * images that are new, and those that were in no cluster, can move. On 400 photos of 10 kinds of
 * clothing and 600 of 30 kinds of object, of which `auto` had clustered 70 %, this comes as near to
 * the true groups as clustering all of them at once (adjusted Rand index, mean of 12 draws: 0.416
 * and 0.808; at once 0.417 and 0.803), and so it does where three tenths of the kinds are new
 * (0.419 and 0.822). See test_growth_reference.c. */
#include "domain/clustering/growth/growth.h"

#include <inttypes.h>
#include <stdbool.h>
#include <stdlib.h>

#include "base/memory.h"
#include "base/scratch.h"
#include "domain/clustering/canonical_order.h"
#include "domain/clustering/growth/growth_steps.h"
#include "domain/clustering/index_sort.h"

#define NOBODY SIZE_MAX

struct growing {
    const struct ica_growth_input *input;
    size_t *order;     /* per place: row */
    int64_t *clusters; /* per row: id, new rows in none */
    struct ica_constraints constraints;
    struct ica_growth_groups groups;
    size_t *units; /* per place */
};

static enum ica_status check_input(const struct ica_growth_input *input, struct ica_error *err)
{
    const struct ica_features *features = &input->features;
    if (features->n > INT32_MAX || input->n_known > features->n || features->dim == 0) {
        return ica_error_set(
            err, ICA_EINVALID,
            "Expected at most %d images with embeddings, including the known ones.", INT32_MAX);
    }
    if (input->next_id < 0 || input->next_id > INT64_MAX - (int64_t)features->n) {
        return ica_error_set(err, ICA_EINVALID, "The next cluster id is out of range.");
    }
    for (size_t i = 0; i < input->n_known; i++) {
        if (input->clusters[i] < ICA_NO_CLUSTER || input->clusters[i] >= input->next_id) {
            return ica_error_set(err, ICA_EINVALID,
                                 "Image %zu is in cluster %" PRId64 ", but ids are 0 to %" PRId64
                                 ".",
                                 i, input->clusters[i], input->next_id - 1);
        }
    }
    return ica_features_check(features, err);
}

/* Units that have something new, or were put together by a decision, are open. */
static void open_units(struct growing *g)
{
    const size_t *units = g->constraints.units;
    for (size_t i = 0; i < g->constraints.n; i++) {
        if (i >= g->input->n_known &&
            ica_growth_groups_kind(&g->groups, units[i]) == ICA_GROWTH_RESTING) {
            ica_growth_groups_set_kind(&g->groups, units[i], ICA_GROWTH_OPEN);
        }
    }
    for (size_t l = 0; l < g->input->n_links; l++) {
        const struct ica_link *link = &g->input->links[l];
        if (link->kind == ICA_MUST_LINK && link->a != link->b &&
            ica_growth_groups_kind(&g->groups, units[link->a]) == ICA_GROWTH_RESTING) {
            ica_growth_groups_set_kind(&g->groups, units[link->a], ICA_GROWTH_OPEN);
        }
    }
}

static bool is_open(const struct growing *g, size_t unit)
{
    return ica_growth_groups_kind(&g->groups, unit) == ICA_GROWTH_OPEN;
}

/* The cluster that the places from `begin` to `end` know, NOBODY if it is none or not one alone. */
static size_t only_cluster(const struct growing *g, size_t begin, size_t end)
{
    size_t cluster = NOBODY;
    for (size_t place = begin; place < end; place++) {
        size_t root = ica_disjoint_sets_root(&g->groups.sets, g->units[place]);
        if (g->groups.kinds[root] == ICA_GROWTH_CLUSTER && root != cluster) {
            if (cluster != NOBODY) {
                return NOBODY;
            }
            cluster = root;
        }
    }
    return cluster;
}

/* Places with the same image: what is open joins their cluster; if there is none, all join. */
static void join_same_places(struct growing *g, size_t begin, size_t end)
{
    size_t cluster = only_cluster(g, begin, end);
    size_t anchor = cluster;
    for (size_t place = begin; place < end && anchor == NOBODY; place++) {
        anchor = is_open(g, g->units[place]) ? g->units[place] : NOBODY;
    }
    for (size_t place = begin; place < end && anchor != NOBODY; place++) {
        size_t unit = g->units[place];
        if ((is_open(g, unit) || cluster == NOBODY) &&
            ica_growth_groups_kind(&g->groups, unit) != ICA_GROWTH_CLUSTER &&
            ica_growth_groups_may_join(&g->groups, anchor, unit)) {
            ica_growth_groups_join(&g->groups, anchor, unit);
        }
    }
}

static void join_same(struct growing *g)
{
    const struct ica_features *features = &g->input->features;
    size_t begin = 0;
    for (size_t place = 1; place <= features->n; place++) {
        if (place == features->n ||
            ica_canonical_compare(features, g->order[place - 1], g->order[place]) != 0) {
            join_same_places(g, begin, place);
            begin = place;
        }
    }
}

static enum ica_status run_rounds(struct growing *g, struct ica_work work, struct ica_error *err)
{
    const struct ica_features *features = &g->input->features;
    struct ica_cosine_distance rows = {0};
    struct ica_pair_evidence evidence = {0};
    struct ica_growth_scene scene = {
        .rows = &rows,
        .evidence = &evidence,
        .units = g->units,
        .work = work,
    };
    enum ica_status status = ica_cosine_distance_init(&rows, features->embeddings, features->n,
                                                      features->dim, g->order, err);
    if (!status) {
        status = ica_pair_evidence_init(&evidence, features, g->order, &rows, work, err);
    }
    if (!status) {
        status = ica_growth_rounds(&scene, &g->groups, err);
    }
    ica_pair_evidence_clear(&evidence);
    ica_cosine_distance_clear(&rows);
    return status;
}

/* The clusters without an id, while they are put into order. */
struct births {
    const size_t *sizes;  /* per root */
    const size_t *firsts; /* per root: lowest place */
};

static int compare_births(const void *context, size_t a, size_t b)
{
    const struct births *births = context;
    if (births->sizes[a] != births->sizes[b]) {
        return births->sizes[a] > births->sizes[b] ? -1 : 1;
    }
    return (births->firsts[a] > births->firsts[b]) - (births->firsts[a] < births->firsts[b]);
}

/* ids[root] for each group. `sizes`, `firsts` and `born` have room for all units. */
static enum ica_status name_groups(const struct growing *g, size_t *sizes, size_t *firsts,
                                   size_t *born, int64_t *ids, struct ica_growth *out,
                                   struct ica_error *err)
{
    const struct ica_constraints *c = &g->constraints;
    const struct births births = {sizes, firsts};
    size_t n_born = 0;
    for (size_t u = 0; u < c->n_units; u++) {
        ids[u] = ICA_NO_CLUSTER;
    }
    for (size_t u = 0; u < c->n_units; u++) {
        if (c->clusters[u] != ICA_NO_CLUSTER) {
            ids[ica_disjoint_sets_root(&g->groups.sets, u)] = c->clusters[u];
        }
    }
    for (size_t place = 0; place < c->n; place++) {
        size_t root = ica_disjoint_sets_root(&g->groups.sets, g->units[place]);
        firsts[root] = sizes[root] == 0 ? place : firsts[root];
        sizes[root]++;
        if (sizes[root] == 2 && ids[root] == ICA_NO_CLUSTER) {
            born[n_born++] = root;
        }
    }
    if (!ica_index_sort(born, n_born, compare_births, &births)) {
        return ica_error_nomem(err, "new clusters");
    }
    for (size_t b = 0; b < n_born; b++) {
        ids[born[b]] = g->input->next_id + (int64_t)b;
    }
    out->n_born = n_born;
    out->next_id = g->input->next_id + (int64_t)n_born;
    return ICA_OK;
}

static enum ica_growth_change change_of(const struct ica_growth_input *input, size_t row,
                                        int64_t cluster)
{
    if (row < input->n_known && input->clusters[row] == cluster) {
        return ICA_GROWTH_KEPT;
    }
    if (cluster == ICA_NO_CLUSTER) {
        return ICA_GROWTH_ALONE;
    }
    return cluster < input->next_id ? ICA_GROWTH_JOINED : ICA_GROWTH_BORN;
}

static enum ica_status fill_result(const struct growing *g, struct ica_growth *out,
                                   struct ica_error *err)
{
    size_t n = g->constraints.n;
    size_t n_units = g->constraints.n_units;
    struct ica_scratch scratch = {0};
    size_t *sizes = ica_scratch_array(&scratch, n_units, sizeof *sizes);
    size_t *firsts = ica_scratch_array(&scratch, n_units, sizeof *firsts);
    size_t *born = ica_scratch_array(&scratch, n_units, sizeof *born);
    int64_t *ids = ica_scratch_array(&scratch, n_units, sizeof *ids);
    out->n = n;
    out->clusters = ica_array_new(n, sizeof *out->clusters);
    out->changes = ica_array_new(n, sizeof *out->changes);
    enum ica_status status = !scratch.failed && out->clusters && out->changes
                                 ? name_groups(g, sizes, firsts, born, ids, out, err)
                                 : ica_error_nomem(err, "the clusters");
    for (size_t place = 0; place < n && !status; place++) {
        size_t row = g->order[place];
        int64_t id = ids[ica_disjoint_sets_root(&g->groups.sets, g->units[place])];
        out->clusters[row] = id;
        out->changes[row] = change_of(g->input, row, id);
    }
    ica_scratch_clear(&scratch);
    return status;
}

/* By content; the same image by its cluster, as ids do not depend on the order of rows either. */
static int compare_rows(const void *context, size_t a, size_t b)
{
    const struct growing *g = context;
    int result = ica_canonical_compare(&g->input->features, a, b);
    return result != 0 ? result
                       : (g->clusters[a] > g->clusters[b]) - (g->clusters[a] < g->clusters[b]);
}

/* Steps 2 and 3. */
static enum ica_status prepare(struct growing *g, struct ica_link *culprit, struct ica_error *err)
{
    const struct ica_growth_input *input = g->input;
    size_t n = input->features.n;
    g->order = ica_array_new(n, sizeof *g->order);
    g->units = ica_array_new(n, sizeof *g->units);
    g->clusters = ica_array_new(n, sizeof *g->clusters);
    if (!g->order || !g->units || !g->clusters) {
        return ica_error_nomem(err, "the clusters");
    }
    for (size_t i = 0; i < n; i++) {
        g->clusters[i] = i < input->n_known ? input->clusters[i] : ICA_NO_CLUSTER;
    }
    ica_index_fill(g->order, n);
    if (!ica_index_sort(g->order, n, compare_rows, g)) {
        return ica_error_nomem(err, "sorting images");
    }
    enum ica_status status = ica_constraints_init(&g->constraints, input->links, input->n_links,
                                                  g->clusters, n, culprit, err);
    if (!status) {
        status = ica_growth_groups_init(&g->groups, &g->constraints, err);
    }
    for (size_t place = 0; place < n && !status; place++) {
        g->units[place] = g->constraints.units[g->order[place]];
    }
    return status;
}

enum ica_status ica_growth_run(const struct ica_growth_input *input, struct ica_work work,
                               struct ica_growth *out, struct ica_link *culprit,
                               struct ica_error *err)
{
    struct growing g = {.input = input};
    *out = (struct ica_growth){0};
    enum ica_status status = check_input(input, err);
    if (!status) {
        status = prepare(&g, culprit, err);
    }
    if (!status && input->n_known < input->features.n) {
        open_units(&g);
        join_same(&g);
        status = run_rounds(&g, work, err);
    }
    if (!status) {
        status = fill_result(&g, out, err);
    }
    ica_growth_groups_clear(&g.groups);
    ica_constraints_clear(&g.constraints);
    free(g.clusters);
    free(g.units);
    free(g.order);
    if (status) {
        ica_growth_clear(out);
    }
    return status;
}

void ica_growth_clear(struct ica_growth *growth)
{
    free(growth->clusters);
    free(growth->changes);
    *growth = (struct ica_growth){0};
}
