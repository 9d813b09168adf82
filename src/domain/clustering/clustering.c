/* SPDX-License-Identifier: Apache-2.0 */
/* Clustering of images, from any strategy to clusters in their final order:
 *
 *   1. check the parameters and that all numbers are finite
 *   2. put the images into an order by content            canonical_order.h
 *   3. distances between them, as they are asked for      cosine_distance.h
 *   4. the strategy                                       hdbscan.h, visual_groups.h,
 *                                                         agglomerative.h, spherical_kmeans.h,
 *                                                         events.h
 *   5. finer or coarser, if asked for                     dendrogram.h
 *   6. what to do with noise                              noise_policy.h
 *   7. order of clusters and members, nearest cluster     arrangement.h
 *   8. how clusters split and join, if asked for          dendrogram.h
 *   9. near-duplicates, if asked for                      near_duplicates.h
 *
 * All sums are in double in a fixed order, and threads only share out whole results, so that the
 * numbers are the same for any order of the images, number of threads and vector unit. */
#include "domain/clustering/clustering.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/memory.h"
#include "domain/clustering/agglomerative/agglomerative.h"
#include "domain/clustering/arrangement.h"
#include "domain/clustering/auto/visual_groups.h"
#include "domain/clustering/canonical_order.h"
#include "domain/clustering/density/hdbscan.h"
#include "domain/clustering/hierarchy/dendrogram.h"
#include "domain/clustering/kmeans/spherical_kmeans.h"
#include "domain/clustering/noise_policy.h"
#include "domain/clustering/rating.h"
#include "domain/events/events.h"

/* One clustering on its way through the steps. */
struct job {
    const struct ica_features *features;
    const struct ica_clustering_options *options;
    struct ica_work work;
    const int32_t *groups; /* that are known, by row of the features; NULL: they are to be found */
    size_t n_groups;
    const struct ica_found_groups *found; /* stands in for the strategy; may be NULL */
    struct ica_visual_groups visual;      /* what `auto` found, if it ran here */
    size_t *order; /* of the images by content: row i here is row order[i] of the features */
    struct ica_cosine_distance rows;
    struct ica_partition partition;
    struct ica_clustering *out;
};

static enum ica_status check_features(const struct ica_features *features, struct ica_error *err)
{
    if (features->n == 0 || features->n > INT32_MAX || features->dim == 0) {
        return ica_error_set(err, ICA_EINVALID, "Clustering needs 1 to %d images with embeddings.",
                             INT32_MAX);
    }
    return ica_features_check(features, err);
}

/* Put the images into their canonical order, and make their distances ready. */
static enum ica_status order_rows(struct job *job, const struct ica_features *features,
                                  struct ica_error *err)
{
    ica_cosine_distance_clear(&job->rows);
    free(job->order);
    job->order = ica_array_new(features->n, sizeof *job->order);
    enum ica_status status = job->order ? ica_canonical_order(features, job->order, err)
                                        : ica_error_nomem(err, "the clustering");
    return status ? status
                  : ica_cosine_distance_init(&job->rows, features->embeddings, features->n,
                                             features->dim, job->order, err);
}

/* ---- The strategies ---------------------------------------------------------------------------
 */

/* Known groups go through it too, for their order and their tree. */
static enum ica_status run_events(struct job *job, struct ica_error *err)
{
    const struct ica_events_input input = {
        .captures = job->features->captures,
        .order = job->order,
        .rows = &job->rows,
        .groups = job->groups,
        .n_groups = job->n_groups,
        .granularity = job->groups ? 0 : job->options->granularity,
    };
    if (!input.captures) {
        return ica_error_set(err, ICA_EINVALID,
                             "The events strategy needs images: embeddings alone have no dates.");
    }
    return ica_events_run(&input, job->work, &job->partition, &job->out->findings, err);
}

static enum ica_status take_groups(struct job *job, struct ica_found_groups found,
                                   struct ica_error *err)
{
    struct ica_partition *partition = &job->partition;
    enum ica_status status = ica_partition_init(partition, job->features->n, err);
    for (size_t i = 0; i < partition->n && !status; i++) {
        partition->labels[i] = found.groups[job->order[i]];
    }
    if (!status) {
        status = ica_partition_resize(partition, found.n_groups, err);
    }
    if (!status) {
        status = ica_partition_compact(partition, err);
    }
    partition->joins = found.joins;
    partition->topics = found.topics;
    return status ? status : ica_rate(partition, &job->rows, job->work, err);
}

static enum ica_status run_auto(struct job *job, struct ica_error *err)
{
    struct ica_found_groups found = {0};
    enum ica_status status = ica_visual_groups_find(job->features, job->work, &job->visual, err);
    status = status ? status : ica_visual_groups_finish(&job->visual, &found, err);
    return status ? status : take_groups(job, found, err);
}

static enum ica_status run_strategy(struct job *job, struct ica_error *err)
{
    if (job->groups && job->options->strategy != ICA_STRATEGY_EVENTS) {
        return take_groups(job, (struct ica_found_groups){job->groups, job->n_groups, NULL, NULL},
                           err);
    }
    (void)snprintf(job->out->strategy, sizeof job->out->strategy, "%s",
                   ica_strategy_name(job->options->strategy));
    if (job->found) {
        return take_groups(job, *job->found, err);
    }
    const struct ica_clustering_options *options = job->options;
    double *silhouette = &job->out->findings.silhouette;
    switch (options->strategy) {
    case ICA_STRATEGY_AUTO:
        return run_auto(job, err);
    case ICA_STRATEGY_AGGLOMERATIVE: {
        const struct ica_agglomerative_options asked = {.linkage = options->linkage,
                                                        .n_clusters = options->n_clusters,
                                                        .threshold = options->distance_threshold};
        return ica_agglomerative_run(&job->rows, &asked, job->work, &job->partition, silhouette,
                                     err);
    }
    case ICA_STRATEGY_KMEANS: {
        const struct ica_kmeans_options asked = {.n_clusters = options->n_clusters,
                                                 .seed = options->seed};
        return ica_kmeans_run(&job->rows, &asked, job->work, &job->partition, silhouette, err);
    }
    case ICA_STRATEGY_EVENTS:
        return run_events(job, err);
    case ICA_STRATEGY_HDBSCAN:
    case ICA_STRATEGY_POC:
    case ICA_STRATEGY_UNSET:
    default: {
        const struct ica_hdbscan_options asked = ica_clustering_hdbscan_options(options);
        return ica_hdbscan_run_rows(&job->rows, &asked, options->neighbours, job->work,
                                    &job->partition, &job->out->neighbours, err);
    }
    }
}

/* ---- From a strategy's result to groups for all images ----------------------------------------
 */

static void mark_noise(const struct job *job)
{
    for (size_t i = 0; i < job->partition.n; i++) {
        job->out->memberships[job->order[i]].noise |= job->partition.labels[i] == ICA_NOISE;
    }
}

/* Whether there are to be other groups than the strategy found; most take a number themselves. */
static bool wants_regrouping(const struct ica_clustering_options *options)
{
    return options->granularity != 0 ||
           (options->strategy == ICA_STRATEGY_AUTO && options->n_clusters > 0);
}

/* Make the groups finer or coarser. What is to be assigned is so before: images that are alone
 * after the cut are alone because that was asked for. */
static enum ica_status regroup(struct job *job, enum ica_noise_policy *noise, struct ica_error *err)
{
    const struct ica_clustering_options *options = job->options;
    struct ica_partition *partition = &job->partition;
    enum ica_status status = ICA_OK;
    if (*noise == ICA_NOISE_ASSIGN) {
        *noise = ICA_NOISE_SINGLETONS;
        if (partition->n_clusters > 0) {
            status =
                ica_noise_policy_apply(partition, ICA_NOISE_ASSIGN, &job->rows, job->work, err);
        }
    }
    struct ica_tally before = ica_partition_tally(partition);
    size_t n_groups = before.n_clusters + before.n_alone;
    if (options->strategy == ICA_STRATEGY_AUTO && options->n_clusters > 0) {
        n_groups = ica_size_min(options->n_clusters, ica_cosine_distance_count(&job->rows));
    }
    n_groups = ica_granularity_clusters(options->granularity, n_groups, partition->n);
    if (!status) {
        status = ica_regroup(partition, n_groups, &job->rows, job->work, err);
    }
    struct ica_tally after = ica_partition_tally(partition);
    if (after.n_clusters != before.n_clusters || after.n_alone != before.n_alone) {
        job->out->findings.before = before;
        job->out->findings.after = after;
    }
    return status;
}

/* The first `*n_found` groups are clusters. */
static enum ica_status group_all(struct job *job, size_t *n_found, struct ica_error *err)
{
    bool is_events = job->options->strategy == ICA_STRATEGY_EVENTS;
    enum ica_noise_policy noise = is_events ? ICA_NOISE_GROUP : job->options->noise;
    if (job->groups && noise == ICA_NOISE_ASSIGN) {
        noise = ICA_NOISE_SINGLETONS; /* known groups stay as they are */
    }
    if (!job->groups && !is_events && wants_regrouping(job->options)) {
        if (noise == ICA_NOISE_ASSIGN) {
            mark_noise(job);
        }
        enum ica_status status = regroup(job, &noise, err);
        if (status) {
            return status;
        }
    }
    mark_noise(job);
    *n_found = job->partition.n_clusters;
    return ica_noise_policy_apply(&job->partition, noise, &job->rows, job->work, err);
}

static enum ica_status find_duplicates(const struct job *job, struct ica_error *err)
{
    struct ica_clustering *out = job->out;
    struct ica_near_duplicates *found = &out->near_duplicates;
    if (job->options->duplicate_threshold > 0) {
        const int32_t *known = job->features->duplicate_sets;
        enum ica_status status =
            known ? ica_near_duplicates_arrange(found, &job->rows, job->order, known, err)
                  : ica_near_duplicates_find(found, &job->rows, job->order,
                                             job->options->duplicate_threshold,
                                             job->features->miniatures, job->work, err);
        if (status) {
            return status;
        }
    }
    for (size_t i = 0; i < out->n; i++) {
        out->memberships[i].duplicate_set = ICA_NOISE;
    }
    for (size_t s = 0; s < found->n_sets; s++) {
        for (size_t m = 0; m < found->sets[s].n_members; m++) {
            out->memberships[found->sets[s].members[m]].duplicate_set = (int32_t)s;
        }
    }
    return ICA_OK;
}

static void keep_tree(struct job *job)
{
    struct ica_clustering *out = job->out;
    out->edges = job->partition.edges;
    job->partition.edges = NULL;
    for (size_t i = 0; out->edges && i + 1 < out->n; i++) {
        out->edges[i].a = (size_t)out->memberships[job->order[out->edges[i].a]].cluster;
        out->edges[i].b = (size_t)out->memberships[job->order[out->edges[i].b]].cluster;
    }
}

static enum ica_status finish(struct job *job, struct ica_error *err)
{
    struct ica_clustering *out = job->out;
    struct ica_partition *partition = &job->partition;
    size_t n_found = 0;
    out->n = partition->n;
    out->memberships = ica_array_new(partition->n, sizeof *out->memberships);
    if (!out->memberships) {
        return ica_error_nomem(err, "the clustering");
    }
    enum ica_status status = group_all(job, &n_found, err);
    if (!status) {
        status =
            ica_clustering_arrange(out, partition, n_found, &job->rows, job->order, job->work, err);
    }
    bool is_affordable = partition->is_sequence || partition->n <= ICA_MAX_HIERARCHY_ROWS;
    if (!status && job->options->hierarchy && is_affordable) {
        status =
            ica_hierarchy_build(&out->hierarchy, partition, &job->rows, job->order, job->work, err);
    }
    if (!status) {
        keep_tree(job);
    }
    if (!status && job->features->captures && job->options->duplicate_threshold > 0) {
        struct ica_features by_content = *job->features; /* copies may have different dates */
        by_content.captures = NULL;
        status = order_rows(job, &by_content, err);
    }
    if (!status && job->features->for_duplicates && job->options->duplicate_threshold > 0) {
        job->features = job->features->for_duplicates;
        status = order_rows(job, job->features, err);
    }
    return status ? status : find_duplicates(job, err);
}

/* ---- All of it --------------------------------------------------------------------------------
 */

static enum ica_status run(struct job *job, struct ica_error *err)
{
    struct ica_clustering *out = job->out;
    *out = (struct ica_clustering){.neighbours.recall = 1};
    enum ica_status status = ica_clustering_options_check(job->options, err);
    if (!status) {
        status = check_features(job->features, err);
    }
    if (!status) {
        status = order_rows(job, job->features, err);
    }
    if (!status) {
        status = run_strategy(job, err);
    }
    if (!status && !job->partition.is_sequence) { /* events are counted before their own cut */
        out->findings.found = ica_partition_tally(&job->partition);
    }
    if (!status) {
        status = finish(job, err);
    }
    ica_partition_clear(&job->partition);
    ica_visual_groups_clear(&job->visual);
    ica_cosine_distance_clear(&job->rows);
    free(job->order);
    if (status) {
        ica_clustering_clear(out);
    }
    return status;
}

enum ica_status ica_clustering_run(const struct ica_features *features,
                                   const struct ica_clustering_options *options,
                                   struct ica_work work, struct ica_clustering *out,
                                   struct ica_error *err)
{
    struct job job = {.features = features, .options = options, .work = work, .out = out};
    return run(&job, err);
}

enum ica_status ica_clustering_of_groups(const struct ica_features *features,
                                         const int32_t groups[], size_t n_groups,
                                         const struct ica_clustering_options *options,
                                         struct ica_work work, struct ica_clustering *out,
                                         struct ica_error *err)
{
    struct job job = {.features = features,
                      .options = options,
                      .work = work,
                      .groups = groups,
                      .n_groups = n_groups,
                      .out = out};
    return run(&job, err);
}

enum ica_status ica_clustering_of_found(const struct ica_features *features,
                                        const struct ica_found_groups *found,
                                        const struct ica_clustering_options *options,
                                        struct ica_work work, struct ica_clustering *out,
                                        struct ica_error *err)
{
    struct job job = {
        .features = features, .options = options, .work = work, .found = found, .out = out};
    return run(&job, err);
}

bool ica_clustering_has_events(const struct ica_clustering *clustering)
{
    return strcmp(clustering->strategy, ica_strategy_name(ICA_STRATEGY_EVENTS)) == 0;
}

void ica_clustering_clear(struct ica_clustering *clustering)
{
    for (size_t i = 0; i < clustering->n_clusters; i++) {
        free(clustering->clusters[i].members);
    }
    free(clustering->clusters);
    free(clustering->memberships);
    free(clustering->edges);
    ica_hierarchy_clear(&clustering->hierarchy);
    ica_near_duplicates_clear(&clustering->near_duplicates);
    *clustering = (struct ica_clustering){0};
}
