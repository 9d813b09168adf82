/* SPDX-License-Identifier: Apache-2.0 */
/* Divides a theme that lists too many groups by Ward's tree of those groups, as `granularity` would
 * join them. The vocabulary has no word for such a part, so its largest groups head it. */
#include "domain/themes/contents.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#include "base/scratch.h"
#include "base/text.h"
#include "domain/clustering/hierarchy/dendrogram.h"
#include "domain/clustering/index_sort.h"

#define N_EXAMPLES 2

struct divider {
    struct ica_result *result;
    struct ica_means images;
    size_t *clusters; /* of the current theme, the largest first */
    size_t n;
    size_t *begins; /* cluster i has the members from begins[i] to begins[i + 1] */
    size_t *members;
    size_t *parts; /* per cluster */
    struct ica_edge *edges;
};

/* A group that was sorted by names keeps its theme, which is part of its stored key. */
static void list_clusters(struct divider *self, const struct ica_listed_theme *theme)
{
    self->n = 0;
    for (size_t i = 0; i < theme->n_clusters; i++) {
        size_t c = theme->clusters[i];
        const struct ica_cluster *cluster = &self->result->clustering.clusters[c];
        if (!cluster->unclustered && !*self->result->descriptions[c].label) {
            memcpy(self->members + self->begins[self->n], cluster->members,
                   cluster->n_members * sizeof *cluster->members);
            self->begins[self->n + 1] = self->begins[self->n] + cluster->n_members;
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
            if (self->parts[i] == part && group->is_broad == is_broad) {
                used += (size_t)snprintf(text + used, sizeof text - used, "%s %s",
                                         n_examples++ ? "," : ":", group->text);
            }
        }
    }
    text[ica_text_cut(text, ICA_MAX_THEME - 1)] = '\0';
    for (size_t i = 0; i < self->n; i++) {
        if (self->parts[i] == part) {
            memcpy(descriptions[self->clusters[i]].theme, text, strlen(text) + 1);
        }
    }
}

static enum ica_status divide(struct divider *self, struct ica_work work, struct ica_error *err)
{
    size_t n = self->n;
    struct ica_means means = {0};
    ica_index_fill(self->parts, n);
    enum ica_status status =
        ica_means_init_groups(&means, &self->images, self->members, self->begins, n, err);
    status = status ? status : ica_ward_tree(&means, self->parts, n, work, n, self->edges, err);
    if (!status) {
        char theme[ICA_MAX_THEME];
        memcpy(theme, self->result->descriptions[self->clusters[0]].theme, sizeof theme);
        /* About as many parts as groups in each. */
        size_t n_parts =
            ica_dendrogram_cut(self->edges, n - (size_t)sqrt((double)n), n, self->parts);
        for (size_t part = 0; part < n_parts; part++) {
            write_heading(self, part, theme);
        }
    }
    ica_means_clear(&means);
    return status;
}

enum ica_status ica_themes_divide(struct ica_result *result, const struct ica_features *features,
                                  struct ica_parallel *parallel, struct ica_error *err)
{
    size_t n = result->clustering.n_clusters;
    struct ica_scratch scratch = {0};
    struct ica_contents contents = {0};
    struct ica_cosine_distance rows = {0};
    struct divider self = {.result = result,
                           .clusters = ica_scratch_array(&scratch, n, sizeof(size_t)),
                           .begins = ica_scratch_array(&scratch, n + 1, sizeof(size_t)),
                           .members = ica_scratch_array(&scratch, features->n, sizeof(size_t)),
                           .parts = ica_scratch_array(&scratch, n, sizeof(size_t)),
                           .edges = ica_scratch_array(&scratch, n, sizeof *self.edges)};
    enum ica_status status = scratch.failed
                                 ? ica_error_nomem(err, "the themes")
                                 : ica_cosine_distance_init(&rows, features->embeddings,
                                                            features->n, features->dim, NULL, err);
    status = status ? status : ica_means_init_rows(&self.images, &rows, err);
    status = status ? status : ica_contents_list(result, &contents, err);
    for (size_t t = 0; t < contents.n_themes && !status; t++) {
        list_clusters(&self, &contents.themes[t]);
        if (self.n > ICA_MAX_LISTED_GROUPS) {
            status = divide(&self, (struct ica_work){parallel, NULL}, err);
        }
    }
    ica_contents_clear(&contents);
    ica_means_clear(&self.images);
    ica_cosine_distance_clear(&rows);
    ica_scratch_clear(&scratch);
    return status;
}
