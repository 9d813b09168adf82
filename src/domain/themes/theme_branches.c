/* SPDX-License-Identifier: Apache-2.0 */
/* Cuts the tree above the groups per branch. A branch grows while its groups have one theme and
 * their list is short, and that theme heads it. Branches with the same
 * heading are listed together, unless that is too long a list; then their largest groups tell them
 * apart. A cut at one height would put chairs with motorbikes, which have no true heading. */
#include "domain/themes/theme_branches.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#include "base/text.h"
#include "domain/clustering/auto/row_groups.h"
#include "domain/clustering/disjoint_sets.h"
#include "domain/clustering/hierarchy/dendrogram.h"
#include "domain/themes/contents.h"

#define N_EXAMPLES   2
#define BRANCH_SCALE 1.5 /* the most groups in a branch, per root of their number */
#define NONE         SIZE_MAX

struct cut {
    struct ica_result *result;
    const struct ica_theme_evidence *evidence;
    struct ica_theme_label *labels;    /* per image */
    struct ica_disjoint_sets branches; /* sets of clusters; a root's medoid has their theme */
    struct ica_scratch scratch;
};

/* A group that was sorted by names has the theme of its label. */
static bool is_in_tree(const struct ica_result *result, size_t c)
{
    return !result->clustering.clusters[c].unclustered && !*result->descriptions[c].label;
}

static uint16_t *theme_of(const struct cut *self, size_t c)
{
    size_t root = ica_disjoint_sets_root(&self->branches, c);
    return &self->labels[self->result->clustering.clusters[root].medoid].theme;
}

static uint16_t own_theme(const struct cut *self, size_t c)
{
    const struct ica_theme_evidence *evidence = self->evidence;
    const struct ica_cluster *cluster = &self->result->clustering.clusters[c];
    const struct ica_description *description = &self->result->descriptions[c];
    if (*description->label) {
        return evidence->labels[cluster->medoid].theme;
    }
    uint16_t theme =
        ica_theme_of_images(evidence->tree, evidence->scores, cluster->members, cluster->n_members);
    /* Blurred horses may be too faint for any theme, and still be named "horses". */
    return theme == ICA_NO_THEME && description->has_noun
               ? evidence->tree->names[description->noun].theme
               : theme;
}

static size_t count_groups(const struct cut *self, size_t c)
{
    return self->branches.sizes[ica_disjoint_sets_root(&self->branches, c)];
}

/* Join the branches of two clusters if they may be one, and return a cluster of the larger. So a
 * stray group does not keep the branches on both sides of it apart. */
static size_t join_branches(struct cut *self, size_t a, size_t b, double most_groups)
{
    size_t n_a = count_groups(self, a);
    size_t n_b = count_groups(self, b);
    if (*theme_of(self, a) == *theme_of(self, b) && (double)(n_a + n_b) <= most_groups) {
        (void)ica_disjoint_sets_join(&self->branches, a, b);
    }
    return n_a >= n_b ? a : b;
}

/* `edges` join the clusters, and may also join each with itself. */
static enum ica_status grow_branches(struct cut *self, const struct ica_edge edges[],
                                     size_t n_edges, struct ica_error *err)
{
    size_t n = self->result->clustering.n_clusters;
    size_t n_in_tree = 0;
    struct ica_disjoint_sets merged = {0};
    /* Per root of `merged`: a cluster of its largest branch, or NONE. */
    size_t *heads = ica_scratch_array(&self->scratch, n, sizeof *heads);
    if (!heads || ica_disjoint_sets_init(&merged, n, err)) {
        return ica_error_nomem(err, "the themes");
    }
    for (size_t c = 0; c < n; c++) {
        heads[c] = is_in_tree(self->result, c) ? c : NONE;
        n_in_tree += heads[c] != NONE;
    }
    double most_groups = fmin(ICA_MAX_LISTED_GROUPS, BRANCH_SCALE * sqrt((double)n_in_tree));
    for (size_t i = 0; i < n_edges; i++) {
        size_t a = heads[ica_disjoint_sets_root(&merged, edges[i].a)];
        size_t b = heads[ica_disjoint_sets_root(&merged, edges[i].b)];
        if (ica_disjoint_sets_join(&merged, edges[i].a, edges[i].b)) {
            heads[ica_disjoint_sets_root(&merged, edges[i].a)] =
                a == NONE   ? b
                : b == NONE ? a
                            : join_branches(self, a, b, most_groups);
        }
    }
    ica_disjoint_sets_clear(&merged);
    return ICA_OK;
}

/* Build the tree above the clusters, unless the clustering has kept it, and cut it. */
static enum ica_status cut_tree(struct cut *self, struct ica_work work, struct ica_error *err)
{
    const struct ica_clustering *clustering = &self->result->clustering;
    const struct ica_features *features = self->evidence->features;
    if (clustering->edges) {
        return grow_branches(self, clustering->edges, clustering->n - 1, err);
    }
    size_t n = clustering->n_clusters;
    size_t *begins = ica_scratch_array(&self->scratch, n + 1, sizeof *begins);
    size_t *members = ica_scratch_array(&self->scratch, features->n, sizeof *members);
    struct ica_edge *edges = ica_scratch_array(&self->scratch, n, sizeof *edges);
    if (self->scratch.failed) {
        return ica_error_nomem(err, "the themes");
    }
    for (size_t c = 0; c < n; c++) {
        const struct ica_cluster *cluster = &clustering->clusters[c];
        memcpy(members + begins[c], cluster->members, cluster->n_members * sizeof *members);
        begins[c + 1] = begins[c] + cluster->n_members;
    }
    struct ica_cosine_distance rows = {0};
    struct ica_means images = {0};
    enum ica_status status = ica_cosine_distance_init(&rows, features->embeddings, features->n,
                                                      features->dim, NULL, err);
    status = status ? status : ica_means_init_rows(&images, &rows, err);
    status = status ? status : ica_dendrogram_above(&images, members, begins, n, work, edges, err);
    ica_means_clear(&images);
    ica_cosine_distance_clear(&rows);
    return status ? status : grow_branches(self, edges, n - 1, err);
}

static void write_headings(const struct cut *self)
{
    const struct ica_clustering *clustering = &self->result->clustering;
    for (size_t row = 0; row < clustering->n; row++) {
        self->labels[row].theme = *theme_of(self, (size_t)clustering->memberships[row].cluster);
    }
    ica_theme_labels_list(self->evidence->tree, self->labels, clustering->n, clustering->n,
                          &(struct ica_theme_choice){0});
    for (size_t c = 0; c < clustering->n_clusters; c++) {
        struct ica_description *description = &self->result->descriptions[c];
        const struct ica_theme_label label = {
            *theme_of(self, c),
            *description->label ? self->evidence->labels[clustering->clusters[c].medoid].name
                                : ICA_NO_NAME,
            false};
        ica_theme_write(self->evidence->tree, label.theme, self->result->language,
                        description->theme);
        if (label.name != ICA_NO_NAME) { /* a collection reads its headings from the keys */
            ica_theme_label_key(self->evidence->tree, label, description->label);
        }
    }
}

/* "Flowers: roses, camellias". Groups with a specific name are preferred. */
static void add_examples(struct ica_description descriptions[], struct ica_rows branch)
{
    char text[ICA_MAX_THEME + N_EXAMPLES * (ICA_MAX_DESCRIPTION + 2)];
    size_t used = (size_t)snprintf(text, sizeof text, "%s", descriptions[branch.items[0]].theme);
    size_t n_examples = 0;
    for (int is_broad = 0; is_broad < 2 && n_examples == 0; is_broad++) {
        for (size_t i = 0; i < branch.n && n_examples < (is_broad ? 1 : N_EXAMPLES); i++) {
            const struct ica_description *group = &descriptions[branch.items[i]];
            if (group->is_broad == is_broad) {
                used += (size_t)snprintf(text + used, sizeof text - used, "%s %s",
                                         n_examples++ ? "," : ":", group->text);
            }
        }
    }
    text[ica_text_cut(text, ICA_MAX_THEME - 1)] = '\0';
    for (size_t i = 0; i < branch.n; i++) {
        memcpy(descriptions[branch.items[i]].theme, text, strlen(text) + 1);
    }
}

static enum ica_status divide_long_themes(struct cut *self, struct ica_error *err)
{
    struct ica_result *result = self->result;
    size_t n = result->clustering.n_clusters;
    struct ica_contents contents = {0};
    size_t *clusters = ica_scratch_array(&self->scratch, n, sizeof *clusters);
    int32_t *roots = ica_scratch_array(&self->scratch, n, sizeof *roots);
    enum ica_status status = self->scratch.failed ? ica_error_nomem(err, "the themes")
                                                  : ica_contents_list(result, &contents, err);
    for (size_t t = 0; t < contents.n_themes && !self->scratch.failed; t++) {
        struct ica_rows listed = {clusters, 0};
        for (size_t i = 0; i < contents.themes[t].n_clusters; i++) {
            size_t c = contents.themes[t].clusters[i];
            roots[c] = (int32_t)ica_disjoint_sets_root(&self->branches, c);
            listed.items[listed.n] = c;
            listed.n += is_in_tree(result, c);
        }
        if (listed.n > ICA_MAX_LISTED_GROUPS) {
            const struct ica_row_groups branches =
                ica_rows_divide(listed, roots, n, &self->scratch);
            for (size_t b = 0; b < branches.n; b++) {
                if (branches.items[b].n > N_EXAMPLES) {
                    add_examples(result->descriptions, branches.items[b]);
                }
            }
        }
    }
    ica_contents_clear(&contents);
    return self->scratch.failed ? ica_error_nomem(err, "the themes") : status;
}

enum ica_status ica_themes_write(struct ica_result *result,
                                 const struct ica_theme_evidence *evidence,
                                 struct ica_parallel *parallel, struct ica_error *err)
{
    const struct ica_clustering *clustering = &result->clustering;
    struct cut self = {.result = result, .evidence = evidence};
    self.labels = ica_scratch_array(&self.scratch, clustering->n, sizeof *self.labels);
    enum ica_status status =
        self.labels ? ica_disjoint_sets_init(&self.branches, clustering->n_clusters, err)
                    : ica_error_nomem(err, "the themes");
    for (size_t c = 0; c < clustering->n_clusters && self.labels && !status; c++) {
        *theme_of(&self, c) = own_theme(&self, c);
    }
    status = status ? status : cut_tree(&self, (struct ica_work){parallel, NULL}, err);
    if (!status) {
        write_headings(&self);
        status = divide_long_themes(&self, err);
    }
    ica_disjoint_sets_clear(&self.branches);
    ica_scratch_clear(&self.scratch);
    return status;
}
