/* SPDX-License-Identifier: Apache-2.0 */
/* Builds a result's table of contents: its clusters, listed by theme (parent category). */
#include "domain/themes/contents.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "domain/clustering/index_sort.h"

const char *ica_other_theme(enum ica_language language)
{
    static const char *const names[ICA_LANGUAGE_COUNT] = {
        [ICA_LANGUAGE_EN] = "Other photos",
        [ICA_LANGUAGE_PT] = "Outras fotos",
        [ICA_LANGUAGE_ES] = "Otras fotos",
    };
    return names[language];
}

bool ica_theme_is_other(const char *name)
{
    bool is_other = false;
    for (int language = 0; language < ICA_LANGUAGE_COUNT; language++) {
        is_other |= strcmp(name, ica_other_theme((enum ica_language)language)) == 0;
    }
    return is_other;
}

static int compare_clusters(const void *context, size_t a, size_t b)
{
    const struct ica_description *descriptions = context;
    return strcmp(descriptions[a].theme, descriptions[b].theme);
}

/* Ties go by cluster and not by name, so that the order is the same in every language. */
static int compare_themes(const void *left, const void *right)
{
    const struct ica_listed_theme *a = left;
    const struct ica_listed_theme *b = right;
    int order = (int)ica_theme_is_other(a->name) - (int)ica_theme_is_other(b->name);
    if (order == 0 && a->n_images != b->n_images) {
        order = a->n_images > b->n_images ? -1 : 1;
    }
    return order ? order : (a->clusters[0] > b->clusters[0]) - (a->clusters[0] < b->clusters[0]);
}

enum ica_status ica_contents_list(const struct ica_result *result, struct ica_contents *out,
                                  struct ica_error *err)
{
    return ica_contents_list_groups(result, result->clustering.n_clusters, out, err);
}

enum ica_status ica_contents_list_groups(const struct ica_result *result, size_t n,
                                         struct ica_contents *out, struct ica_error *err)
{
    if (n == 0 || !result->descriptions || !*result->descriptions[0].theme) {
        return ICA_OK;
    }
    out->themes = ica_array_new(n, sizeof *out->themes);
    out->clusters = ica_array_new(n, sizeof *out->clusters);
    if (!out->themes || !out->clusters) {
        return ica_error_nomem(err, "the themes");
    }
    ica_index_fill(out->clusters, n);
    if (!ica_index_sort(out->clusters, n, compare_clusters, result->descriptions)) {
        return ica_error_nomem(err, "the themes");
    }
    struct ica_listed_theme *theme = NULL;
    for (size_t i = 0; i < n; i++) {
        const char *name = result->descriptions[out->clusters[i]].theme;
        if (!theme || strcmp(name, theme->name) != 0) {
            theme = &out->themes[out->n_themes++];
            *theme = (struct ica_listed_theme){.name = name, .clusters = &out->clusters[i]};
        }
        theme->n_clusters++;
        theme->n_images += result->clustering.clusters[out->clusters[i]].n_members;
    }
    qsort(out->themes, out->n_themes, sizeof *out->themes, compare_themes);
    return ICA_OK;
}

size_t ica_contents_theme_of_ungrouped(const struct ica_contents *contents,
                                       const struct ica_result *result, size_t c)
{
    for (size_t t = 0; t < contents->n_themes && result->clustering.clusters[c].n_members == 1;
         t++) {
        if (strcmp(result->descriptions[c].theme, contents->themes[t].name) == 0) {
            return t;
        }
    }
    return contents->n_themes - ica_contents_end_with_other(contents);
}

bool ica_contents_end_with_other(const struct ica_contents *contents)
{
    return contents->n_themes > 0 &&
           ica_theme_is_other(contents->themes[contents->n_themes - 1].name);
}

void ica_contents_clear(struct ica_contents *contents)
{
    free(contents->themes);
    free(contents->clusters);
    *contents = (struct ica_contents){0};
}
