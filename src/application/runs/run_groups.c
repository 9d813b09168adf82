/* SPDX-License-Identifier: Apache-2.0 */
/* Finding a run's groups and themes. */
#include "application/runs/run_steps.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "application/runs/run_features.h"
#include "base/file_io.h"
#include "base/memory.h"
#include "domain/clustering/canonical_order.h"

/* ---- Roots of class probabilities ---- */

/* Grouping compares the square roots of class probabilities, describing needs the probabilities. In
 * a large run the two take the same memory, one after the other: meanwhile the probabilities are
 * spilled to an unlinked temporary file. */

static size_t count(const struct ica_run_features *features)
{
    return features->view.n * features->view.n_classes;
}

/* Replace the probabilities with their square roots. Returns the spill file's descriptor, or 0,
 * with nothing changed, if it cannot be written. */
static int class_roots_begin(struct ica_run_features *features)
{
    const char *folder;
    size_t n = count(features);
    int file = features->view.n > ICA_SMALL_RUN && n > 0 ? ica_temporary_file_open(&folder) : 0;
    if (file <= 0) {
        return 0;
    }
    if (ica_file_write_all(file, features->probabilities, n * sizeof(float), NULL)) {
        (void)close(file);
        return 0;
    }
    for (size_t i = 0; i < n; i++) {
        features->probabilities[i] = sqrtf(features->probabilities[i]);
    }
    features->view.class_roots = features->probabilities;
    return file;
}

static bool read_all(int file, float *numbers, size_t size)
{
    size_t done = 0;
    for (ssize_t n = 1; n > 0 && done<size; done += n> 0 ? (size_t)n : 0) {
        n = pread(file, (char *)numbers + done, size - done, (off_t)done);
    }
    return done == size;
}

/* Restore the probabilities from `file` and close it. Does nothing for 0. */
static void class_roots_end(struct ica_run_features *features, int file)
{
    size_t n = count(features);
    if (file == 0) {
        return;
    }
    if (!read_all(file, features->probabilities, n * sizeof(float))) {
        for (size_t i = 0; i < n; i++) { /* squaring restores them, up to rounding */
            features->probabilities[i] *= features->probabilities[i];
        }
    }
    (void)close(file);
    features->view.class_roots = NULL;
}

/* ---- Grouping ---- */

#define MIN_SORTED_IMAGES 100
#define MAX_LISTED_GROUPS 30 /* a longer flat list is hard to read */
#define PROBE_SIZE        1000
/* How much likelier an image belongs to its own group than to the closest images outside it. That
 * was 0.54 to 0.92 on labelled sets, and 0.21 to 0.48 on samples of real libraries. */
#define CLEAN_SEPARATION 0.5
#define CHECKED_MEMBERS  6 /* images embedded per group if SigLIP only names the groups */

bool ica_run_grouping_uses_names(const struct ica_run_grouping *grouping)
{
    return grouping->options->clustering.strategy == ICA_STRATEGY_AUTO &&
           (grouping->scores->is_default_model || grouping->scores->is_siglip_model);
}

/* Copy an even sample of the rows into `*out`. */
static enum ica_status take_sample(const struct ica_features *features, struct ica_scratch *scratch,
                                   struct ica_features *out, struct ica_error *err)
{
    size_t n = ica_size_min(features->n, PROBE_SIZE);
    size_t *order = ica_scratch_array(scratch, features->n, sizeof *order);
    float *embeddings = ica_scratch_array(scratch, n, features->dim * sizeof(float));
    float *probabilities = ica_scratch_array(scratch, n * features->n_classes, sizeof(float));
    if (scratch->failed || ica_canonical_order(features, order, err)) {
        return ica_error_nomem(err, "the clustering");
    }
    for (size_t i = 0; i < n; i++) {
        size_t row = order[i * features->n / n];
        memcpy(embeddings + i * features->dim, features->embeddings + row * features->dim,
               features->dim * sizeof(float));
        if (features->n_classes > 0) {
            memcpy(probabilities + i * features->n_classes,
                   features->probabilities + row * features->n_classes,
                   features->n_classes * sizeof(float));
        }
    }
    *out = (struct ica_features){.n = n,
                                 .dim = features->dim,
                                 .embeddings = embeddings,
                                 .n_classes = features->n_classes,
                                 .n_everyday = features->n_everyday,
                                 .probabilities = features->n_classes ? probabilities : NULL,
                                 .metric = features->metric,
                                 .is_image_text = features->is_image_text};
    return ICA_OK;
}

/* Sorting by the vocabulary's names would scatter what the user has taught a name for. */
static bool has_own_concept(const struct ica_own_concepts *own, const struct ica_features *features,
                            const struct ica_clustering *clustering)
{
    double share = 0;
    bool found = false;
    for (size_t c = 0; c < clustering->n_clusters && !found; c++) {
        found = !clustering->clusters[c].unclustered &&
                ica_own_concepts_match(own, features, &clustering->clusters[c], &share) !=
                    ICA_NO_OWN_CONCEPT;
    }
    return found;
}

static bool is_clean(const struct ica_clustering *clustering)
{
    const struct ica_findings *findings = &clustering->findings;
    double grouped = 1 - (double)findings->found.n_alone / (double)clustering->n;
    return grouped * (findings->certainty.own - findings->certainty.next) >= CLEAN_SEPARATION;
}

/* Group a sample, and see whether that gives a short list or a clean split. */
static enum ica_status needs_sorting(const struct ica_run_grouping *grouping,
                                     const struct ica_features *features, bool *out,
                                     struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    struct ica_features sample = {0};
    struct ica_clustering probe = {0};
    struct ica_clustering_options options = ica_clustering_options_default();
    options.duplicate_threshold = 0;
    enum ica_status status = take_sample(features, &scratch, &sample, err);
    status = status ? status
                    : ica_clustering_run(&sample, &options, grouping->scores->work, &probe, err);
    *out = !status && probe.n_clusters > MAX_LISTED_GROUPS && !is_clean(&probe) &&
           !has_own_concept(grouping->own_concepts, &sample, &probe);
    ica_clustering_clear(&probe);
    ica_scratch_clear(&scratch);
    return status;
}

static enum ica_status assign_once(struct ica_run_scores *scores,
                                   struct ica_theme_label theme_labels[], int32_t labels[],
                                   struct ica_error *err)
{
    const struct ica_label_assignment assignment = {
        .tree = scores->rows.tree, .scores = scores->scores, .n = scores->features->n};
    enum ica_status status = ica_run_scores_update(scores, err);
    status = status ? status : ica_assign_labels(&assignment, theme_labels, err);
    for (size_t row = 0; row < assignment.n && !status; row++) {
        labels[row] = (int32_t)ica_theme_label_number(assignment.tree, theme_labels[row]);
    }
    return status;
}

/* Assign images to names by zero-shot classification. A first pass picks the images for SigLIP,
 * whose embeddings then improve the estimates of the others. */
static enum ica_status sort_by_names(const struct ica_run_grouping *grouping,
                                     struct ica_clustering *out, struct ica_error *err)
{
    struct ica_run_scores *scores = grouping->scores;
    const struct ica_name_tree *tree = scores->rows.tree;
    size_t n = scores->features->n;
    struct ica_theme_label *theme_labels =
        ica_scratch_array(&scores->scratch, n, sizeof *theme_labels);
    int32_t *labels = ica_scratch_array(&scores->scratch, n, sizeof *labels);
    if (scores->scratch.failed) {
        return ica_error_nomem(err, "the themes");
    }
    enum ica_status status = assign_once(scores, theme_labels, labels, err);
    status = status
                 ? status
                 : ica_run_scores_embed_spread(scores, labels, ica_theme_label_count(tree), n, err);
    if (!status && scores->is_stale) {
        status = assign_once(scores, theme_labels, labels, err);
    }
    const struct ica_found_groups found = {
        labels, ica_theme_label_count(tree), {.is_by_names = true}};
    scores->rows.theme_labels =
        grouping->options->clustering.granularity == 0 ? theme_labels : NULL;
    return status ? status
                  : ica_clustering_of_found(scores->features, &found,
                                            &grouping->options->clustering, scores->work, out, err);
}

/* In a cleanly separated set, groups with the same name that do not even look alike are kinds that
 * the vocabulary lacks a word for, and stay apart. */
static void keep_kinds_apart(const struct ica_clustering *clustering, size_t first[])
{
    for (size_t c = 0; c < clustering->n_clusters; c++) {
        int32_t nearest = clustering->memberships[clustering->clusters[c].medoid].nearest;
        first[c] = nearest == (int32_t)first[c] ? first[c] : c;
    }
}

/* Groups that can only get the same name become one. `*clustering` is replaced if any do. */
static enum ica_status merge_namesakes(const struct ica_run_grouping *grouping,
                                       const struct ica_features *features,
                                       struct ica_clustering *clustering, struct ica_error *err)
{
    struct ica_run_scores *scores = grouping->scores;
    size_t *first = ica_scratch_array(&scores->scratch, clustering->n_clusters, sizeof *first);
    int32_t *labels = ica_scratch_array(&scores->scratch, clustering->n, sizeof *labels);
    if (scores->scratch.failed) {
        return ica_error_nomem(err, "the clustering");
    }
    enum ica_status status = ica_run_check_groups(grouping, clustering, err);
    const struct ica_naming_input input = {.features = scores->features,
                                           .colours = grouping->features->colours,
                                           .clustering = clustering,
                                           .own = grouping->own_concepts,
                                           .scored = scores->rows};
    status = status ? status : ica_namesakes_find(&input, first, err);
    if (!status && is_clean(clustering)) {
        keep_kinds_apart(clustering, first);
    }
    bool merges = false;
    for (size_t row = 0; row < clustering->n && !status; row++) {
        size_t c = (size_t)clustering->memberships[row].cluster;
        labels[row] = clustering->memberships[row].noise ? ICA_NOISE : (int32_t)first[c];
        merges |= first[c] != c;
    }
    if (!merges) {
        return status;
    }
    const struct ica_found_groups found = {labels, clustering->n_clusters, clustering->findings};
    ica_clustering_clear(clustering);
    return ica_clustering_of_found(features, &found, &grouping->options->clustering, scores->work,
                                   clustering, err);
}

static enum ica_status run_strategy(const struct ica_run_grouping *grouping,
                                    const struct ica_features *features, struct ica_clustering *out,
                                    struct ica_error *err)
{
    const struct ica_clustering_options *options = &grouping->options->clustering;
    bool compares_roots = options->strategy == ICA_STRATEGY_AUTO && !features->for_duplicates;
    int file = compares_roots ? class_roots_begin(grouping->features) : 0;
    enum ica_status status =
        ica_clustering_run(features->for_duplicates ? features : &grouping->features->view, options,
                           grouping->scores->work, out, err);
    class_roots_end(grouping->features, file);
    return status;
}

enum ica_status ica_run_find_groups(const struct ica_run_grouping *grouping,
                                    struct ica_clustering *out, struct ica_error *err)
{
    const struct ica_grouping_options *options = grouping->options;
    struct ica_run_scores *scores = grouping->scores;
    struct ica_features features = *scores->features;
    if (!ica_run_grouping_uses_names(grouping)) {
        return run_strategy(grouping, &features, out, err);
    }
    bool embeds_all = options->effort == ICA_EFFORT_BEST || features.n <= ICA_SIGLIP_BUDGET;
    bool is_free = options->themes != ICA_THEMES_OFF && options->clustering.n_clusters == 0;
    bool sorts = is_free && options->themes == ICA_THEMES_ON;
    enum ica_status status = embeds_all ? ica_run_scores_embed_all(scores, err) : ICA_OK;
    if (!status && is_free && !sorts && features.n >= MIN_SORTED_IMAGES) {
        status = needs_sorting(grouping, &features, &sorts, err);
    }
    if (status || sorts) {
        return status ? status : sort_by_names(grouping, out, err);
    }
    status = ica_run_scores_best_features(scores, &features, err);
    status = status ? status : run_strategy(grouping, &features, out, err);
    if (!status && is_free && options->clustering.granularity == 0) {
        status = merge_namesakes(grouping, &features, out, err);
    }
    return status;
}

enum ica_status ica_run_check_groups(const struct ica_run_grouping *grouping,
                                     const struct ica_clustering *clustering, struct ica_error *err)
{
    struct ica_run_scores *scores = grouping->scores;
    int32_t *labels = ica_scratch_array(&scores->scratch, clustering->n, sizeof *labels);
    if (!labels) {
        return ica_error_nomem(err, "the embeddings");
    }
    for (size_t row = 0; row < clustering->n; row++) {
        labels[row] = clustering->memberships[row].cluster;
    }
    enum ica_status status =
        grouping->options->effort == ICA_EFFORT_BEST
            ? ica_run_scores_embed_all(scores, err)
            : ica_run_scores_embed_spread(scores, labels, clustering->n_clusters, CHECKED_MEMBERS,
                                          err);
    return status ? status : ica_run_scores_update(scores, err);
}

static uint16_t narrowest_theme(const struct ica_scored_rows *rows,
                                const struct ica_cluster *cluster)
{
    return ica_theme_of_images(rows->tree, rows->scores, cluster->members, cluster->n_members);
}

void ica_run_add_themes(const struct ica_run_grouping *grouping, struct ica_result *result)
{
    const struct ica_scored_rows *rows = &grouping->scores->rows;
    const struct ica_clustering *clustering = &result->clustering;
    enum ica_themes wanted = grouping->options->themes;
    size_t n_groups = 0;
    for (size_t c = 0; c < clustering->n_clusters; c++) {
        n_groups += !clustering->clusters[c].unclustered;
    }
    if (!rows->scores || wanted == ICA_THEMES_OFF || ica_clustering_has_events(clustering) ||
        (wanted == ICA_THEMES_AUTO && !rows->theme_labels && n_groups <= MAX_LISTED_GROUPS)) {
        return;
    }
    size_t counts[ICA_MAX_THEMES] = {0};
    struct ica_theme_choice choice = {0};
    for (size_t c = 0; c < clustering->n_clusters && !rows->theme_labels; c++) {
        uint16_t theme = narrowest_theme(rows, &clustering->clusters[c]);
        if (theme != ICA_NO_THEME) {
            counts[theme] += clustering->clusters[c].n_members;
        }
    }
    ica_themes_choose(rows->tree, counts, clustering->n, &choice);
    for (size_t c = 0; c < clustering->n_clusters; c++) {
        const struct ica_cluster *cluster = &clustering->clusters[c];
        uint16_t theme = rows->theme_labels ? rows->theme_labels[cluster->medoid].theme
                                            : ica_listed_theme(rows->tree, &choice,
                                                               narrowest_theme(rows, cluster));
        ica_theme_write(rows->tree, theme, result->language, result->descriptions[c].theme);
    }
}
