/* SPDX-License-Identifier: Apache-2.0 */
/* Divides a theme that lists too many groups into branches of the dendrogram that `granularity`
 * cuts. The vocabulary has no word for such a part, so its largest groups head it. */
#include "domain/themes/contents.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#include "base/scratch.h"
#include "base/text.h"
#include "domain/clustering/hierarchy/dendrogram.h"

#define N_EXAMPLES 2

struct divider {
    struct ica_result *result;
    size_t *clusters; /* of the current theme, the largest first */
    size_t n;
    size_t *parts;          /* per cluster of the result: its branch */
    bool *is_used;          /* per branch: it has a cluster of the current theme */
    struct ica_edge *edges; /* the dendrogram above the clusters, or NULL until it is needed */
    struct ica_scratch scratch;
};

/* A group that was sorted by names keeps its theme, which is part of its stored key. */
static void list_clusters(struct divider *self, const struct ica_listed_theme *theme)
{
    self->n = 0;
    for (size_t i = 0; i < theme->n_clusters; i++) {
        size_t c = theme->clusters[i];
        const struct ica_cluster *cluster = &self->result->clustering.clusters[c];
        if (!cluster->unclustered && !*self->result->descriptions[c].label) {
            self->clusters[self->n++] = c;
        }
    }
}

/* "Flowers: roses, camellias". Groups with a specific name are preferred. */
static void write_heading(const struct divider *self, size_t part, const char *theme)
{
    struct ica_description *descriptions = self->result->descriptions;
    char text[ICA_MAX_THEME + N_EXAMPLES * (ICA_MAX_DESCRIPTION + 2)];
    size_t used = (size_t)snprintf(text, sizeof text, "%s", theme);
    size_t n_examples = 0;
    for (int is_broad = 0; is_broad < 2 && n_examples == 0; is_broad++) {
        for (size_t i = 0; i < self->n && n_examples < (is_broad ? 1 : N_EXAMPLES); i++) {
            const struct ica_description *group = &descriptions[self->clusters[i]];
            if (self->parts[self->clusters[i]] == part && group->is_broad == is_broad) {
                used += (size_t)snprintf(text + used, sizeof text - used, "%s %s",
                                         n_examples++ ? "," : ":", group->text);
            }
        }
    }
    text[ica_text_cut(text, ICA_MAX_THEME - 1)] = '\0';
    for (size_t i = 0; i < self->n; i++) {
        if (self->parts[self->clusters[i]] == part) {
            memcpy(descriptions[self->clusters[i]].theme, text, strlen(text) + 1);
        }
    }
}

/* How many branches the theme's clusters lie in after the first `n_merges`. */
static size_t cut(const struct divider *self, size_t n_merges)
{
    size_t n_clusters = self->result->clustering.n_clusters;
    size_t n_parts = 0;
    (void)ica_dendrogram_cut(self->edges, n_merges, n_clusters, self->parts);
    memset(self->is_used, 0, n_clusters * sizeof *self->is_used);
    for (size_t i = 0; i < self->n; i++) {
        n_parts += !self->is_used[self->parts[self->clusters[i]]];
        self->is_used[self->parts[self->clusters[i]]] = true;
    }
    return n_parts;
}

/* Bisect for the level with about as many parts as groups in each. */
static void divide(const struct divider *self)
{
    size_t n_clusters = self->result->clustering.n_clusters;
    size_t n_wanted = (size_t)sqrt((double)self->n);
    size_t low = 0;
    size_t high = self->result->clustering.edges ? self->result->clustering.n : n_clusters;
    for (size_t n_parts; (n_parts = cut(self, (low + high) / 2)) != n_wanted;) {
        *(n_parts > n_wanted ? &low : &high) = (low + high) / 2;
    }
    char theme[ICA_MAX_THEME];
    memcpy(theme, self->result->descriptions[self->clusters[0]].theme, sizeof theme);
    for (size_t part = 0; part < n_clusters; part++) {
        if (self->is_used[part]) {
            write_heading(self, part, theme);
        }
    }
}

static enum ica_status join_clusters(struct divider *self, const struct ica_features *features,
                                     struct ica_work work, struct ica_error *err)
{
    const struct ica_clustering *clustering = &self->result->clustering;
    size_t n = clustering->n_clusters;
    size_t *begins = ica_scratch_array(&self->scratch, n + 1, sizeof *begins);
    size_t *members = ica_scratch_array(&self->scratch, features->n, sizeof *members);
    self->edges = ica_scratch_array(&self->scratch, n, sizeof *self->edges);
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
    status =
        status ? status : ica_dendrogram_above(&images, members, begins, n, work, self->edges, err);
    ica_means_clear(&images);
    ica_cosine_distance_clear(&rows);
    return status;
}

enum ica_status ica_themes_divide(struct ica_result *result, const struct ica_features *features,
                                  struct ica_parallel *parallel, struct ica_error *err)
{
    size_t n = result->clustering.n_clusters;
    struct ica_contents contents = {0};
    struct divider self = {.result = result, .edges = result->clustering.edges};
    self.clusters = ica_scratch_array(&self.scratch, n, sizeof *self.clusters);
    self.parts = ica_scratch_array(&self.scratch, n, sizeof *self.parts);
    self.is_used = ica_scratch_array(&self.scratch, n, sizeof *self.is_used);
    enum ica_status status = self.scratch.failed ? ica_error_nomem(err, "the themes")
                                                 : ica_contents_list(result, &contents, err);
    for (size_t t = 0; t < contents.n_themes && !status; t++) {
        list_clusters(&self, &contents.themes[t]);
        if (self.n > ICA_MAX_LISTED_GROUPS && !self.edges) {
            status = join_clusters(&self, features, (struct ica_work){parallel, NULL}, err);
        }
        if (self.n > ICA_MAX_LISTED_GROUPS && !status) {
            divide(&self);
        }
    }
    ica_contents_clear(&contents);
    ica_scratch_clear(&self.scratch);
    return status;
}
