/* SPDX-License-Identifier: Apache-2.0 */
/* The describing part of the use case.
 *
 * All clusters of one answer are described together, so that they can be told apart. At each
 * level of the hierarchy other clusters stand beside one another, so each level is an answer of its
 * own. A node that is a cluster at several levels keeps the text of the one nearest to the chosen
 * level; at the chosen level itself the clusters have their texts already. A level that brings no
 * new node is left out. */
#include "application/describing/describe_result.h"

#include <assert.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/scratch.h"
#include "domain/events/title.h"
#include "domain/stages.h"

#define NO_NODE SIZE_MAX

/* Progress counts the clusters of the slowest step. The steps after it may only be cancelled. */
struct finished_progress {
    const struct ica_monitor *monitor;
    size_t total;
};

static bool repeat_total(void *context, const char *stage, size_t done, size_t total)
{
    const struct finished_progress *progress = context;
    (void)done;
    (void)total;
    return ica_monitor_step(progress->monitor, stage, progress->total, progress->total);
}

/* `titles` is NULL unless the clusters are events. */
static enum ica_status describe(const struct ica_naming_input *input,
                                const struct ica_title_context *titles,
                                const struct ica_monitor *monitor, struct ica_description *out,
                                struct ica_error *err)
{
    const struct ica_clustering *clustering = input->clustering;
    enum ica_status status = ica_describe_groups(input, monitor, out, err);
    return status || !titles
               ? status
               : ica_titles_write(titles, clustering->clusters, clustering->n_clusters, out, err);
}

/* The clusters of the level that is being looked at. */
struct levels {
    struct ica_naming_input input;          /* but for its clustering */
    const struct ica_title_context *titles; /* NULL unless the clusters are events */
    const struct ica_hierarchy *hierarchy;
    const struct ica_monitor *monitor;
    struct ica_description *out; /* one per node; borrowed */
    bool *described;             /* one per node */
    size_t *rows;                /* 0, 1, 2 ...: members of clusters that are a single image */
    size_t *node_of_merge;       /* index into hierarchy->nodes, or NO_NODE */
    bool *merged;                /* per node of the dendrogram: part of a larger one */
    /* At the level at hand, one each per cluster */
    struct ica_cluster *clusters; /* members are borrowed */
    size_t *nodes;                /* index into hierarchy->nodes; NO_NODE for a single image */
    struct ica_description *texts;
};

static enum ica_status levels_init(struct levels *levels, struct ica_scratch *scratch,
                                   struct ica_error *err)
{
    const struct ica_hierarchy *hierarchy = levels->hierarchy;
    size_t n = hierarchy->n;
    size_t most = hierarchy->levels[hierarchy->n_levels - 1];
    levels->described = ica_scratch_array(scratch, hierarchy->n_nodes, sizeof *levels->described);
    levels->rows = ica_scratch_array(scratch, n, sizeof *levels->rows);
    levels->node_of_merge = ica_scratch_array(scratch, n, sizeof *levels->node_of_merge);
    levels->merged = ica_scratch_array(scratch, 2 * n, sizeof *levels->merged);
    levels->clusters = ica_scratch_array(scratch, most, sizeof *levels->clusters);
    levels->nodes = ica_scratch_array(scratch, most, sizeof *levels->nodes);
    levels->texts = ica_scratch_array(scratch, most, sizeof *levels->texts);
    if (scratch->failed) {
        return ica_error_nomem(err, "the levels' descriptions");
    }
    for (size_t i = 0; i < n; i++) {
        levels->rows[i] = i;
        levels->node_of_merge[i] = NO_NODE;
    }
    for (size_t i = 0; i < hierarchy->n_nodes; i++) {
        levels->node_of_merge[hierarchy->nodes[i].node - n] = i;
    }
    return ICA_OK;
}

/* Cut the dendrogram into `n_clusters`. Returns how many of them have no text yet. */
static size_t cut(struct levels *levels, size_t n_clusters)
{
    const struct ica_hierarchy *hierarchy = levels->hierarchy;
    size_t n_merges = hierarchy->n - n_clusters;
    size_t count = 0;
    size_t n_new = 0;
    memset(levels->merged, 0, 2 * hierarchy->n * sizeof *levels->merged);
    for (size_t i = 0; i < n_merges; i++) {
        levels->merged[hierarchy->merges[i].left] = true;
        levels->merged[hierarchy->merges[i].right] = true;
    }
    for (size_t id = 0; id < hierarchy->n + n_merges; id++) {
        if (levels->merged[id]) {
            continue;
        }
        struct ica_cluster *cluster = &levels->clusters[count];
        size_t index = id < hierarchy->n ? NO_NODE : levels->node_of_merge[id - hierarchy->n];
        *cluster = (struct ica_cluster){.members = &levels->rows[id], .n_members = 1};
        if (id >= hierarchy->n) {
            assert(index != NO_NODE); /* the hierarchy lists the clusters of all its levels */
            cluster->members = hierarchy->nodes[index].members;
            cluster->n_members = hierarchy->nodes[index].size;
        }
        n_new += index != NO_NODE && !levels->described[index];
        cluster->medoid = cluster->members[0];
        levels->nodes[count++] = index;
    }
    return n_new;
}

/* The clusters of the chosen level are those that were described already. */
static void copy_chosen(struct levels *levels, const struct ica_result *result)
{
    size_t n_clusters = levels->hierarchy->n - levels->hierarchy->n_chosen;
    (void)cut(levels, n_clusters);
    for (size_t i = 0; i < n_clusters; i++) {
        size_t node = levels->nodes[i];
        if (node != NO_NODE) {
            int32_t cluster = result->clustering.memberships[levels->clusters[i].medoid].cluster;
            levels->out[node] = result->descriptions[cluster];
            levels->described[node] = true;
        }
    }
}

static enum ica_status describe_level(struct levels *levels, size_t n_clusters,
                                      struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    if (cut(levels, n_clusters) > 0) {
        const struct ica_clustering clustering = {
            .n = levels->hierarchy->n,
            .n_clusters = n_clusters,
            .clusters = levels->clusters,
        };
        struct ica_naming_input input = levels->input;
        input.clustering = &clustering;
        status = describe(&input, levels->titles, levels->monitor, levels->texts, err);
    }
    for (size_t i = 0; i < n_clusters && !status; i++) {
        size_t node = levels->nodes[i];
        if (node != NO_NODE && !levels->described[node]) {
            levels->out[node] = levels->texts[i];
            levels->described[node] = true;
        }
    }
    return status;
}

/* All levels, the nearest to the chosen one first; of two as near, the coarser. */
static enum ica_status describe_levels(struct levels *levels, const struct ica_result *result,
                                       struct ica_error *err)
{
    const struct ica_hierarchy *hierarchy = levels->hierarchy;
    size_t chosen = 0;
    while (hierarchy->levels[chosen] < result->clustering.n_clusters) {
        chosen++; /* it is among the levels */
    }
    copy_chosen(levels, result);
    enum ica_status status = ICA_OK;
    for (size_t away = 1; away < hierarchy->n_levels && !status; away++) {
        if (away <= chosen) {
            status = describe_level(levels, hierarchy->levels[chosen - away], err);
        }
        if (!status && away < hierarchy->n_levels - chosen) {
            status = describe_level(levels, hierarchy->levels[chosen + away], err);
        }
    }
    return status;
}

static enum ica_status describe_hierarchy(const struct ica_naming_input *input,
                                          const struct ica_title_context *titles,
                                          const struct ica_monitor *monitor,
                                          struct ica_result *result, struct ica_error *err)
{
    struct levels levels = {
        .input = *input,
        .titles = titles,
        .hierarchy = &result->clustering.hierarchy,
        .monitor = monitor,
        .out = result->node_descriptions,
    };
    levels.input.scored.theme_labels = NULL; /* these two are of the chosen level */
    levels.input.captions = NULL;
    levels.input.scored.phrases = (struct ica_phrase_source){0}; /* it would take too long */
    struct ica_scratch scratch = {0};
    enum ica_status status = levels_init(&levels, &scratch, err);
    if (!status) {
        status = describe_levels(&levels, result, err);
    }
    ica_scratch_clear(&scratch);
    return status;
}

enum ica_status ica_describe_result(const struct ica_naming_input *input,
                                    const struct ica_monitor *monitor, struct ica_result *result,
                                    struct ica_error *err)
{
    const struct ica_clustering *clustering = &result->clustering;
    result->descriptions = ica_array_new(clustering->n_clusters, sizeof *result->descriptions);
    result->node_descriptions =
        ica_array_new(clustering->hierarchy.n_nodes, sizeof *result->node_descriptions);
    if (!result->descriptions || !result->node_descriptions) {
        return ica_error_nomem(err, "the descriptions");
    }
    struct finished_progress progress = {monitor, clustering->n_clusters};
    const struct ica_monitor afterwards = {.step = repeat_total, .context = &progress};
    monitor = input->captions ? &afterwards : monitor;
    if (!ica_monitor_step(monitor, ICA_STAGE_DESCRIBING, 0, clustering->n_clusters)) {
        return ica_error_set(err, ICA_ECANCELLED, "Captioning was cancelled.");
    }
    if (!input->scored.tree) {
        return ICA_OK;
    }
    struct ica_title_context context = {0};
    const struct ica_capture *captures = input->features->captures;
    const struct ica_title_context *titles = captures ? &context : NULL;
    enum ica_status status =
        titles ? ica_title_context_init(&context, captures, result->n_images, input->language, err)
               : ICA_OK;
    status = status ? status : describe(input, titles, monitor, result->descriptions, err);
    for (size_t c = 0; c < clustering->n_clusters && input->captions && !status; c++) {
        memcpy(result->descriptions[c].note, input->captions[c].note, ICA_MAX_NOTE);
    }
    if (!status && clustering->hierarchy.n_levels > 0) {
        status = describe_hierarchy(input, titles, &afterwards, result, err);
    }
    ica_title_context_clear(&context);
    return status;
}
