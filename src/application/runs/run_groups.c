/* SPDX-License-Identifier: Apache-2.0 */
/* Finds a run's groups and themes (parent categories). */
#include "application/runs/run_steps.h"

#include "domain/themes/broad_groups.h"
#include "domain/themes/contents.h"
#include "domain/themes/theme_branches.h"

#define CHECKED_MEMBERS 6 /* images embedded per group if SigLIP only names the groups */

bool ica_run_grouping_uses_names(const struct ica_run_grouping *grouping)
{
    return grouping->options->clustering.strategy == ICA_STRATEGY_AUTO &&
           (grouping->scores->is_default_model || grouping->scores->is_siglip_model);
}

/* Sorting by the vocabulary's names would scatter what the user has taught a name for. */
static void keep_own_concepts(const struct ica_run_grouping *grouping,
                              struct ica_visual_groups *visual)
{
    const struct ica_row_groups groups =
        ica_rows_divide(visual->all, visual->groups, visual->n_groups, &visual->memory);
    for (size_t g = 0; g < groups.n; g++) {
        const struct ica_cluster cluster = {.members = groups.items[g].items,
                                            .n_members = groups.items[g].n};
        double share = 0;
        size_t own = ica_own_concepts_match(grouping->own_concepts, grouping->scores->features,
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

static enum ica_status group_by_subject(const struct ica_run_grouping *grouping,
                                        struct ica_clustering *out, struct ica_error *err)
{
    const struct ica_grouping_options *options = grouping->options;
    struct ica_run_scores *scores = grouping->scores;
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
        keep_own_concepts(grouping, &visual);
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

enum ica_status ica_run_find_groups(const struct ica_run_grouping *grouping,
                                    struct ica_clustering *out, struct ica_error *err)
{
    return ica_run_grouping_uses_names(grouping)
               ? group_by_subject(grouping, out, err)
               : ica_clustering_run(&grouping->features->view, &grouping->options->clustering,
                                    grouping->scores->work, out, err);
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

/* Themes shorten a long list. One of mixed photos is hard to read sooner than one of similar kinds.
 */
static bool needs_themes(const struct ica_clustering *clustering,
                         const struct ica_theme_label labels[])
{
    size_t n_groups = 0;
    size_t n_sorted = 0;
    for (size_t c = 0; c < clustering->n_clusters; c++) {
        const struct ica_cluster *cluster = &clustering->clusters[c];
        n_groups += !cluster->unclustered;
        n_sorted += labels && !labels[cluster->medoid].is_visual ? cluster->n_members : 0;
    }
    return n_groups >
           (2 * n_sorted > clustering->n ? ICA_MAX_LISTED_GROUPS / 2 : ICA_MAX_LISTED_GROUPS);
}

enum ica_status ica_run_add_themes(const struct ica_run_grouping *grouping,
                                   struct ica_result *result, struct ica_error *err)
{
    const struct ica_scored_rows *rows = &grouping->scores->rows;
    const struct ica_clustering *clustering = &result->clustering;
    const struct ica_theme_label *labels = rows->theme_labels;
    enum ica_themes wanted = grouping->options->themes;
    if (!rows->scores || wanted == ICA_THEMES_OFF || ica_clustering_has_events(clustering) ||
        (wanted == ICA_THEMES_AUTO && !needs_themes(clustering, labels))) {
        return ICA_OK;
    }
    const struct ica_run_scores *scores = grouping->scores;
    const struct ica_theme_evidence evidence = {rows->tree, rows->scores, labels,
                                                scores->joined.n > 0 ? &scores->joined
                                                                     : scores->features};
    return ica_themes_write(result, &evidence, scores->work.parallel, err);
}
