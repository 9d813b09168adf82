/* SPDX-License-Identifier: Apache-2.0 */
/* The default's groups. The strategy `auto` keeps those that the images form clearly
 * (visual_groups.h), and sorts the other images by names (broad_groups.h). */
#include "application/runs/run_steps.h"
#include "domain/clustering/likeness.h"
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
            visual->is_clear[cluster.members[m]] = true;
            visual->is_taught[cluster.members[m]] = true;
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

/* Among few images, two strangers share some broad name by chance. Then the clustering is
 * replaced by one without such pairs. */
static enum ica_status dissolve_odd_pairs(struct ica_run_scores *scores,
                                          const struct ica_features *features,
                                          const struct ica_clustering_options *options,
                                          struct ica_clustering *clustering, struct ica_error *err)
{
    int32_t *groups = ica_scratch_array(&scores->scratch, clustering->n, sizeof *groups);
    float *mean = ica_scratch_array(&scores->scratch, features->dim, sizeof *mean);
    if (!mean) {
        return ica_error_nomem(err, "the groups");
    }
    const struct ica_cosine_scale scale = ica_cosine_scale_of(features);
    const struct ica_theme_label *labels = scores->rows.theme_labels;
    const struct ica_name_tree *tree = scores->rows.tree;
    bool has_odd_pair = false;
    for (size_t c = 0; c < clustering->n_clusters; c++) {
        const struct ica_cluster *cluster = &clustering->clusters[c];
        size_t pair[] = {cluster->members[0], cluster->members[cluster->n_members - 1]};
        const struct ica_theme_label *label = labels ? &labels[cluster->medoid] : NULL;
        bool has_one_name = label && !label->is_visual && !ica_theme_label_is_broad(tree, *label);
        bool is_odd = cluster->n_members == 2 && !cluster->unclustered && !has_one_name &&
                      ica_keep_one_kind(features, scale, pair, 2, 2, mean) == 0;
        for (size_t m = 0; m < cluster->n_members; m++) {
            groups[cluster->members[m]] = is_odd || cluster->unclustered ? ICA_NOISE : (int32_t)c;
        }
        has_odd_pair |= is_odd;
    }
    if (!has_odd_pair) {
        return ICA_OK;
    }
    const struct ica_found_groups found = {groups, clustering->n_clusters, NULL, NULL};
    ica_clustering_clear(clustering);
    return ica_clustering_of_found(features, &found, options, scores->work, clustering, err);
}

bool ica_run_has_default_groups(const struct ica_embedded_images *images)
{
    return images->options.clustering.strategy == ICA_STRATEGY_AUTO &&
           (images->scores.is_default_model || images->scores.is_siglip_model);
}

enum ica_status ica_run_cluster(struct ica_embedded_images *images,
                                const struct ica_clustering_options *options,
                                struct ica_clustering *out, struct ica_error *err)
{
    struct ica_run_scores *scores = &images->scores;
    if (!ica_run_has_default_groups(images)) {
        return ica_clustering_run(scores->features, options, scores->work, out, err);
    }
    const struct ica_features *features = NULL;
    struct ica_visual_groups visual = {0};
    struct ica_found_groups found = {0};
    struct ica_theme_label *labels =
        ica_scratch_array(&scores->scratch, scores->features->n, sizeof *labels);
    enum ica_status status =
        labels ? ica_clustering_options_check(options, err) : ica_error_nomem(err, "the groups");
    status = status ? status : ica_run_scores_embed_doubtful(scores, err);
    status = status ? status : ica_run_scores_best_features(scores, &features, err);
    status = status ? status : ica_visual_groups_find(features, scores->work, &visual, err);
    if (!status && images->options.themes != ICA_THEMES_OFF) {
        keep_own_concepts(images, &visual);
        scores->rows.theme_labels = labels;
        status = ica_run_scores_update(scores, err);
        status =
            status ? status
                   : ica_broad_groups_find(&visual, scores->rows.tree, scores->scores, labels, err);
    }
    status = status ? status : ica_visual_groups_finish(&visual, &found, err);
    status = status ? status
                    : ica_clustering_of_found(features, &found, options, scores->work, out, err);
    bool is_other_cut = options->n_clusters > 0 || options->granularity != 0;
    if (!status && !is_other_cut) {
        status = dissolve_odd_pairs(scores, features, options, out, err);
    }
    status = status ? status : follow_cut(scores, &visual, out, is_other_cut, labels, err);
    ica_visual_groups_clear(&visual);
    return status;
}
