/* SPDX-License-Identifier: Apache-2.0 */
#include "application/collections/naming/single_themes.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "application/collections/lookups.h"
#include "domain/themes/contents.h"
#include "domain/themes/theme_labels.h"

struct listing {
    const struct ica_name_tree *tree; /* NULL if there are no themes */
    struct ica_found_grouping grouping;
    struct ica_theme_list themes;
    struct ica_decisions renames;
    struct ica_number_list moved; /* the images that a user has ungrouped */
};

static enum ica_status note_decision(void *context, const struct ica_decision *decision,
                                     struct ica_error *err)
{
    struct listing *self = context;
    if (decision->is_undone || decision->scope != self->grouping.scope) {
        return ICA_OK;
    }
    if (decision->theme && !ica_decisions_add(&self->renames, decision)) {
        return ica_error_nomem(err, "a decision");
    }
    bool ungroups = decision->kind == ICA_DECISION_GATHER && decision->group == ICA_NO_CLUSTER;
    enum ica_status status = ICA_OK;
    for (size_t i = 0; ungroups && i < decision->n_images && !status; i++) {
        status = ica_number_list_add(&self->moved, decision->images[i], err);
    }
    return status;
}

static enum ica_status read_listing(struct listing *self, struct ica_collections *collections,
                                    const char *id, int64_t grouping, struct ica_error *err)
{
    struct ica_vocabulary_source *vocabulary =
        ica_collections_config(collections)->engine->vocabulary;
    struct ica_collection_queries *queries = NULL;
    enum ica_status status = ica_collections_query(collections, id, &queries, err);
    status = status ? status : ica_lookup_grouping(queries, grouping, &self->grouping, err);
    status = status ? status : ica_lookup_themes(queries, grouping, &self->themes, err);
    if (!status && self->themes.n > 0 && vocabulary) {
        status = queries->reader.ops->decisions(&queries->reader, note_decision, self, err);
        status = status ? status : ica_vocabulary_get_name_tree(vocabulary, &self->tree, err);
    }
    ica_collection_queries_close(queries);
    self->moved.n = ica_numbers_sort_unique(self->moved.items, self->moved.n);
    return status;
}

/* SigLIP also gives specific names, which only the larger tree has. That one is slow to read, but
 * describing has read it if it gave such a name. */
static enum ica_status cover_noun(struct listing *self, struct ica_collections *collections,
                                  const struct ica_description *description, struct ica_error *err)
{
    struct ica_vocabulary_source *vocabulary =
        ica_collections_config(collections)->engine->vocabulary;
    bool is_lacking =
        self->tree && description->has_noun && description->noun >= self->tree->n_names;
    return is_lacking ? vocabulary->ops->get_name_tree(vocabulary, true, &self->tree, err) : ICA_OK;
}

/* What a theme of the vocabulary is listed as, or NULL. Stored headings may be in any language. */
static const char *listed_name(const struct listing *self, uint16_t theme)
{
    for (int language = 0; language < ICA_LANGUAGE_COUNT; language++) {
        char heading[ICA_MAX_THEME];
        const char *name = heading;
        ica_theme_write(self->tree, theme, (enum ica_language)language, heading);
        for (size_t d = 0; d < self->renames.n; d++) {
            const struct ica_decision *decision = &self->renames.items[d];
            name = strcmp(decision->theme, name) == 0 ? decision->text : name;
        }
        for (size_t t = 0; t < self->themes.n; t++) {
            if (strcmp(self->themes.items[t].name, name) == 0) {
                return self->themes.items[t].name;
            }
        }
    }
    return NULL;
}

static const char *theme_of(const struct listing *self, int64_t image,
                            const struct ica_description *description)
{
    if (!self->tree || ica_number_find(self->moved.items, self->moved.n, image) != SIZE_MAX) {
        return "";
    }
    uint16_t theme =
        description->has_noun ? self->tree->names[description->noun].theme : ICA_NO_THEME;
    const char *name = listed_name(self, theme);
    while (!name && theme != ICA_NO_THEME) {
        theme = self->tree->themes[theme].broader;
        name = listed_name(self, theme);
    }
    return name && !ica_theme_is_other(name) ? name : "";
}

enum ica_status ica_single_themes_write(struct ica_collections *collections, const char *id,
                                        int64_t grouping, const int64_t images[], size_t n,
                                        struct ica_description descriptions[],
                                        struct ica_error *err)
{
    struct listing self = {0};
    enum ica_status status = n > 0 ? read_listing(&self, collections, id, grouping, err) : ICA_OK;
    for (size_t i = 0; i < n && !status; i++) {
        status = cover_noun(&self, collections, &descriptions[i], err);
        (void)snprintf(descriptions[i].theme, ICA_MAX_THEME, "%s",
                       theme_of(&self, images[i], &descriptions[i]));
    }
    ica_theme_list_clear(&self.themes);
    ica_decisions_clear(&self.renames);
    free(self.moved.items);
    return status;
}
