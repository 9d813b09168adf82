/* SPDX-License-Identifier: Apache-2.0 */
/* Step 2 of the main job. The strategy `auto` keeps the groups that the images form clearly
 * (visual_groups.h), and sorts the other images by names (broad_groups.h). */
#include <stdlib.h>

#include "application/runs/copy_confirmation.h"
#include "application/runs/learnt_classes.h"
#include "application/runs/run_state.h"
#include "application/runs/run_steps.h"
#include "base/memory.h"
#include "domain/album_folders.h"
#include "domain/best_copy.h"
#include "domain/stages.h"
#include "domain/themes/broad_groups.h"

/* Sorting by the vocabulary's names would scatter what the user has taught a name for. */
static void keep_own_concepts(struct ica_embedded_images *images, struct ica_visual_groups *visual)
{
    const struct ica_row_groups groups =
        ica_rows_divide(visual->all, visual->groups, visual->n_groups, &visual->memory);
    for (size_t g = 0; g < groups.n; g++) {
        const struct ica_cluster cluster = {.members = groups.items[g].items,
                                            .n_members = groups.items[g].n};
        double share = 0;
        size_t own = ica_own_concepts_match(&images->own_concepts, images->scores.features,
                                            &cluster, &share);
        for (size_t m = 0; m < cluster.n_members && own != ICA_NO_OWN_CONCEPT; m++) {
            visual->is_distinct[cluster.members[m]] = visual->is_taught[cluster.members[m]] = true;
        }
    }
}

/* A group that a finer or coarser cut has changed loses its label, and is named again. */
static enum ica_status follow_cut(struct ica_run_scores *scores, struct ica_visual_groups *visual,
                                  const struct ica_clustering *cut, bool is_other_cut,
                                  struct ica_theme_label labels[], struct ica_error *err)
{
    size_t *sizes = ica_scratch_array(&visual->memory, visual->n_groups, sizeof *sizes);
    size_t *before = ica_scratch_array(&scores->scratch, cut->n, sizeof *before);
    if (!sizes || !before) {
        return ica_error_nomem(err, "the groups");
    }
    for (size_t row = 0; row < cut->n; row++) {
        if (visual->groups[row] != ICA_NOISE) {
            sizes[visual->groups[row]]++;
        }
    }
    for (size_t row = 0; row < cut->n; row++) {
        int32_t now = cut->memberships[row].cluster;
        before[row] = visual->groups[row] == ICA_NOISE ? 1 : sizes[visual->groups[row]];
        labels[row].is_visual |= is_other_cut && cut->clusters[now].n_members != before[row];
    }
    scores->rows.sorted_sizes = visual->topics ? before : NULL;
    return ICA_OK;
}

static enum ica_status group_by_subject(struct ica_embedded_images *images,
                                        struct ica_clustering *out, struct ica_error *err)
{
    const struct ica_grouping_options *options = &images->options;
    struct ica_run_scores *scores = &images->scores;
    const struct ica_features *features = NULL;
    struct ica_visual_groups visual = {0};
    struct ica_found_groups found = {0};
    struct ica_theme_label *labels =
        ica_scratch_array(&scores->scratch, scores->features->n, sizeof *labels);
    enum ica_status status = labels ? ica_clustering_options_check(&options->clustering, err)
                                    : ica_error_nomem(err, "the groups");
    status = status ? status : ica_run_scores_embed_doubtful(scores, err);
    status = status ? status : ica_run_scores_best_features(scores, &features, err);
    status = status ? status : ica_visual_groups_find(features, scores->work, &visual, err);
    if (!status && options->themes != ICA_THEMES_OFF) {
        keep_own_concepts(images, &visual);
        scores->rows.theme_labels = labels;
        status = ica_run_scores_update(scores, err);
        status =
            status ? status
                   : ica_broad_groups_find(&visual, scores->rows.tree, scores->scores, labels, err);
    }
    status = status ? status : ica_visual_groups_finish(&visual, &found, err);
    status = status ? status
                    : ica_clustering_of_found(features, &found, &options->clustering, scores->work,
                                              out, err);
    bool is_other_cut = options->clustering.n_clusters > 0 || options->clustering.granularity != 0;
    status = status ? status : follow_cut(scores, &visual, out, is_other_cut, labels, err);
    ica_visual_groups_clear(&visual);
    return status;
}

static enum ica_status adopt_groups(struct ica_known_groups known,
                                    const struct ica_clustering_options *options,
                                    struct ica_work work, struct ica_run_features *features,
                                    struct ica_result *result, struct ica_error *err)
{
    int32_t *of_rows = ica_array_new(result->n_images, sizeof *of_rows);
    if (!of_rows) {
        return ica_error_nomem(err, "the groups");
    }
    for (size_t row = 0; row < result->n_images; row++) {
        of_rows[row] = known.of[result->images[row].source];
    }
    features->view.duplicate_sets = known.duplicate_sets;
    enum ica_status status = ica_clustering_of_groups(&features->view, of_rows, known.n, options,
                                                      work, &result->clustering, err);
    free(of_rows);
    return status;
}

static enum ica_status find_groups(const struct ica_run *run, struct ica_embedded_images *images,
                                   struct ica_known_groups known, struct ica_result *result,
                                   struct ica_error *err)
{
    const struct ica_clustering_options *options = &images->options.clustering;
    const struct ica_run_scores *scores = &images->scores;
    if (known.of) {
        images->were_given_groups = true;
        return adopt_groups(known, options, scores->work, &images->features, result, err);
    }
    if (run->classes) {
        return ica_learnt_classes_sort(run->classes, images, result, err);
    }
    if (ica_grouping_has_categories(&images->options)) {
        return ica_run_classify(images, result, err);
    }
    if (options->strategy == ICA_STRATEGY_AUTO &&
        (scores->is_default_model || scores->is_siglip_model)) {
        images->were_sorted_by_names = true;
        return group_by_subject(images, &result->clustering, err);
    }
    return ica_clustering_run(scores->features, options, scores->work, &result->clustering, err);
}

/* Collections confirm their copies themselves, and remember the outcome. */
static enum ica_status compare_copies(const struct ica_run *run,
                                      const struct ica_run_features *features,
                                      struct ica_result *result, struct ica_error *err)
{
    ica_copies_find_looks(result, features->view.miniatures);
    enum ica_status status = ica_copies_find_unpicked(result, NULL, result->n_images, err);
    if (status || run->has_known_images || run->context.options.exact_pixels ||
        !features->view.miniatures) {
        return status;
    }
    struct ica_confirmed_copies confirmed = {0};
    status = ica_copies_confirm(result, &run->context.engine, run->context.options.files,
                                &confirmed, run->monitor, err);
    free(confirmed.items);
    return status;
}

enum ica_status ica_run_group(const struct ica_run *run, struct ica_embedded_images *images,
                              struct ica_known_groups known, struct ica_result *result,
                              struct ica_error *err)
{
    const struct ica_grouping_options *options = &images->options;
    if (!ica_monitor_step(run->monitor, ICA_STAGE_CLUSTERING, 0, result->n_images)) {
        return ica_error_set(err, ICA_ECANCELLED, "The operation was cancelled.");
    }
    enum ica_status status = find_groups(run, images, known, result, err);
    if (!status && (!run->has_known_images || run->context.options.rescores_foreign)) {
        status = ica_run_judge_quality(&images->features.view, images->scores.work, result, err);
    }
    status = status ? status : ica_run_apply_flags(result, err);
    result->timings.cluster_s =
        ica_clock_now_s(run->context.engine.clock) - run->started_s - result->timings.embed_s;
    result->n_unused = ica_unused_options(&options->clustering, options->given, result->unused);
    result->granularity = options->clustering.granularity;
    result->duplicate_threshold = options->clustering.duplicate_threshold;
    status = status ? status : compare_copies(run, &images->features, result, err);
    if (!status && !*result->reason) {
        ica_reason_write(&options->clustering, &result->clustering, options->language,
                         result->reason);
    }
    return status;
}
