/* SPDX-License-Identifier: Apache-2.0 */
/* The nearest-neighbour chain (Benzecri 1982; Murtagh 1983; Muellner 2011, "Modern hierarchical,
 * agglomerative clustering algorithms"), without a matrix. From any group follow nearest neighbours
 * until two groups are each other's nearest: they merge, since no later merge can bring anything
 * nearer to either ("reducibility": average and complete linkage and Ward's method have it). Merges
 * come out of order and are sorted at the end.
 *
 * For the same reason a neighbour that was found stays the nearest until it joins another group
 * itself. So first all points are searched for in blocks, where each other point that is read from
 * memory serves several; the chain then takes what is known and searches where the neighbour has
 * changed, for the next such groups in the same pass as for its tip.
 *
 * At most 3 n searches of the chain's own, whatever the points: O(n^2) distances, O(n) memory
 * beside the metric's. Distances fall along the chain, a group that is as near as the one before it
 * in the chain does not replace that, and a merge is never lower than those of its parts; so
 * rounding can neither make the chain endless nor a tree that turns back. Threads share out whole
 * searches, whose best are compared in a fixed order. */
#include "domain/clustering/agglomerative/nearest_chain.h"

#include <math.h>
#include <string.h>

#include "base/memory.h"
#include "base/order.h"
#include "base/scratch.h"
#include "domain/clustering/block_loop.h"
#include "domain/clustering/cancellation.h"
#include "domain/clustering/index_sort.h"

#define OTHERS_A_TASK 256

struct agglomeration {
    struct ica_group_metric *metric;
    struct ica_work work;
    size_t *groups; /* lowest points of the groups that remain, ascending */
    size_t n_groups;
    struct ica_nearest_group *nearest; /* per group: what was found last */
    size_t *versions;                  /* per group: how often it has changed or ceased to be */
    size_t *seen;                      /* per group: the version of its nearest that was found */
    double *heights;                   /* per group: at which it was made */
    size_t *chain;
    size_t chain_length;
    struct ica_nearest_group *found; /* per task, ICA_GROUP_METRIC_ROWS each */
    size_t wanted[ICA_GROUP_METRIC_ROWS];
    size_t n_wanted;
};

void ica_group_search_all(const struct ica_group_metric *base, const size_t *groups,
                          size_t n_groups, const size_t *others, size_t n_others,
                          struct ica_nearest_group *nearest)
{
    for (size_t r = 0; r < n_groups; r++) {
        for (size_t c = 0; c < n_others; c++) {
            if (others[c] == groups[r]) {
                continue;
            }
            double value = base->distance(base, groups[r], others[c]);
            if (value < nearest[r].distance) {
                nearest[r] = (struct ica_nearest_group){.distance = value, .group = others[c]};
            }
        }
    }
}

static bool is_known(const struct agglomeration *a, size_t group)
{
    const struct ica_nearest_group *nearest = a->nearest + group;
    return nearest->distance < HUGE_VAL && a->seen[group] == a->versions[nearest->group];
}

static void know(struct agglomeration *a, size_t group, struct ica_nearest_group nearest)
{
    a->nearest[group] = nearest;
    a->seen[group] = a->versions[nearest.group];
}

/* The points of one block among all points. */
static void search_block(void *context, size_t first, size_t n, struct ica_scratch *scratch)
{
    (void)scratch;
    struct agglomeration *a = context;
    for (size_t i = first; i < first + n; i++) {
        a->nearest[i] = (struct ica_nearest_group){.distance = HUGE_VAL};
    }
    a->metric->search(a->metric, a->groups + first, n, a->groups, a->n_groups, a->nearest + first);
}

static enum ica_status search_all(struct agglomeration *a, struct ica_error *err)
{
    size_t n = a->metric->n;
    const struct ica_block_loop loop = {.n_rows = n,
                                        .block_rows = ICA_GROUP_METRIC_ROWS,
                                        .visit = search_block,
                                        .context = a,
                                        .first_step = a->metric->known ? n / 2 : 0,
                                        .n_steps = a->metric->known ? 0 : n / 2,
                                        .total_steps = n};
    return ica_block_loop_run(&loop, a->work, err);
}

/* The wanted groups among some of the others. */
static void search_others(void *context, size_t task)
{
    const struct agglomeration *a = context;
    struct ica_nearest_group *found = a->found + task * ICA_GROUP_METRIC_ROWS;
    size_t first = task * OTHERS_A_TASK;
    size_t n = ica_size_min(OTHERS_A_TASK, a->n_groups - first);
    for (size_t i = 0; i < a->n_wanted; i++) {
        found[i] = (struct ica_nearest_group){.distance = HUGE_VAL};
    }
    a->metric->search(a->metric, a->wanted, a->n_wanted, a->groups + first, n, found);
}

/* Where `group` is among those that remain. */
static size_t place_of(const struct agglomeration *a, size_t group)
{
    size_t after = 1;
    ICA_LOWER_BOUND(after, a->n_groups, k, a->groups[k] <= group);
    return after - 1;
}

/* Learn the nearest of `tip`, and of the next groups whose nearest is not known. */
static void search(struct agglomeration *a, size_t tip)
{
    size_t most = a->metric->known ? 1 : ICA_GROUP_METRIC_ROWS;
    a->wanted[0] = tip;
    a->n_wanted = 1;
    for (size_t place = place_of(a, tip) + 1; place < a->n_groups && a->n_wanted < most; place++) {
        if (!is_known(a, a->groups[place])) {
            a->wanted[a->n_wanted++] = a->groups[place];
        }
    }
    size_t n_tasks = (a->n_groups + OTHERS_A_TASK - 1) / OTHERS_A_TASK;
    ica_parallel_run(n_tasks > 1 ? a->work.parallel : NULL, n_tasks, search_others, a);
    for (size_t i = 0; i < a->n_wanted; i++) {
        struct ica_nearest_group best = a->found[i];
        for (size_t task = 1; task < n_tasks; task++) {
            const struct ica_nearest_group *found = a->found + task * ICA_GROUP_METRIC_ROWS + i;
            best = found->distance < best.distance ? *found : best;
        }
        know(a, a->wanted[i], best);
    }
}

/* Two groups become one under the lower name. */
static enum ica_status join(struct agglomeration *a, size_t one, size_t other, double distance,
                            struct ica_edge *edge, struct ica_error *err)
{
    size_t low = ica_size_min(one, other);
    size_t high = one < other ? other : one;
    double height = fmax(distance, fmax(a->heights[low], a->heights[high]));
    *edge = (struct ica_edge){.a = low, .b = high, .weight = height};
    size_t place = place_of(a, high);
    a->n_groups--;
    memmove(a->groups + place, a->groups + place + 1, (a->n_groups - place) * sizeof *a->groups);
    a->heights[low] = height;
    a->versions[low]++;
    a->versions[high]++;
    a->nearest[low].distance = HUGE_VAL;
    return a->metric->join(a->metric, low, high, a->groups, a->n_groups, err);
}

/* Go one step along the chain, or merge its last two groups. */
static enum ica_status step(struct agglomeration *a, struct ica_edge *edges, size_t *n_edges,
                            struct ica_error *err)
{
    size_t *chain = a->chain;
    if (a->chain_length == 0) {
        chain[a->chain_length++] = a->groups[0];
    }
    size_t tip = chain[a->chain_length - 1];
    if (!is_known(a, tip)) {
        size_t n_done = (a->metric->n + *n_edges) / 2;
        enum ica_status status = ica_clustering_look(a->work.monitor, n_done, a->metric->n, err);
        if (status) {
            return status;
        }
        search(a, tip);
    }
    if (a->chain_length > 1) {
        size_t previous = chain[a->chain_length - 2];
        double distance = a->metric->distance(a->metric, tip, previous);
        if (distance <= a->nearest[tip].distance) {
            a->chain_length -= 2;
            return join(a, tip, previous, distance, edges + (*n_edges)++, err);
        }
    }
    chain[a->chain_length++] = a->nearest[tip].group;
    return ICA_OK;
}

static enum ica_status run(struct agglomeration *a, struct ica_edge *edges, struct ica_error *err)
{
    size_t n_edges = 0;
    enum ica_status status = search_all(a, err);
    for (size_t i = 0; i < a->n_groups && !status; i++) {
        know(a, i, a->nearest[i]);
    }
    while (!status && n_edges + 1 < a->metric->n) {
        status = step(a, edges, &n_edges, err);
    }
    return status ? status : ica_edges_sort(edges, n_edges, err);
}

enum ica_status ica_nearest_chain(struct ica_group_metric *metric, struct ica_work work,
                                  struct ica_edge *edges, struct ica_error *err)
{
    size_t n = metric->n;
    size_t n_tasks = n / OTHERS_A_TASK + 1;
    struct ica_scratch scratch = {0};
    struct agglomeration a = {
        .metric = metric,
        .work = work,
        .groups = ica_scratch_array(&scratch, n, sizeof *a.groups),
        .n_groups = n,
        .nearest = ica_scratch_array(&scratch, n, sizeof *a.nearest),
        .versions = ica_scratch_array(&scratch, n, sizeof *a.versions),
        .seen = ica_scratch_array(&scratch, n, sizeof *a.seen),
        .heights = ica_scratch_array(&scratch, n, sizeof *a.heights),
        .chain = ica_scratch_array(&scratch, n, sizeof *a.chain),
        .found = ica_scratch_array(&scratch, n_tasks, ICA_GROUP_METRIC_ROWS * sizeof *a.found),
    };
    enum ica_status status = scratch.failed ? ica_error_nomem(err, "linkage") : ICA_OK;
    if (!status && n > 1) {
        ica_index_fill(a.groups, n);
        status = run(&a, edges, err);
    }
    ica_scratch_clear(&scratch);
    return status;
}
