/* SPDX-License-Identifier: Apache-2.0 */
/* Common queries about a collection's groupings, members and marked images. */
#include "application/collections/lookups.h"

#include <stdlib.h>

#include "base/memory.h"
#include "domain/collection/decision.h"
#include "domain/search/query_words.h"
#include "domain/search/text_match.h"

enum ica_status ica_number_list_add(struct ica_number_list *list, int64_t number,
                                    struct ica_error *err)
{
    if (!ICA_RESERVE(list->items, list->capacity, list->n + 1)) {
        return ica_error_nomem(err, "a list of images");
    }
    list->items[list->n++] = number;
    return ICA_OK;
}

struct grouping_search {
    int64_t wanted;
    struct ica_found_grouping *found;
};

static enum ica_status match_grouping(void *context, const struct ica_grouping_summary *summary,
                                      struct ica_error *err)
{
    const struct grouping_search *search = context;
    struct ica_found_grouping *found = search->found;
    (void)err;
    if (search->wanted ? summary->grouping.id == search->wanted : found->n_groupings == 0) {
        found->id = summary->grouping.id;
        found->n_groups = summary->n_groups;
        found->is_by_category = ica_grouping_is_by_category(summary->grouping.settings);
        found->scope = ica_grouping_scope(&summary->grouping);
    }
    found->n_groupings++;
    found->last_id = summary->grouping.id;
    return ICA_OK;
}

enum ica_status ica_lookup_grouping(struct ica_collection_queries *queries, int64_t id,
                                    struct ica_found_grouping *out, struct ica_error *err)
{
    struct grouping_search search = {id, out};
    *out = (struct ica_found_grouping){0};
    return queries->ops->groupings(queries, match_grouping, &search, err);
}

static enum ica_status add_member(void *context, const struct ica_assignment *assignment,
                                  struct ica_error *err)
{
    return ica_number_list_add(context, assignment->image, err);
}

enum ica_status ica_lookup_members(struct ica_collection_queries *queries, int64_t grouping,
                                   int64_t group, size_t limit, struct ica_number_list *out,
                                   struct ica_error *err)
{
    return queries->ops->members(queries, grouping, group, limit, add_member, out, err);
}

static enum ica_status add_image(void *context, const struct ica_collection_image *image,
                                 const struct ica_assignment *assignment, struct ica_error *err)
{
    (void)image;
    return add_member(context, assignment, err);
}

enum ica_status ica_lookup_images(struct ica_collection_queries *queries,
                                  const struct ica_image_query *query, struct ica_number_list *out,
                                  struct ica_error *err)
{
    return queries->ops->images(queries, query, add_image, out, err);
}

struct marking {
    struct ica_decisions decisions;
    struct ica_number_list images; /* the images that the decisions refer to */
};

static enum ica_status add_marking(void *context, const struct ica_decision *decision,
                                   struct ica_error *err)
{
    struct marking *marking = context;
    if (!ica_decision_marks_images(decision)) {
        return ICA_OK;
    }
    enum ica_status status = ica_decisions_add(&marking->decisions, decision)
                                 ? ICA_OK
                                 : ica_error_nomem(err, "a decision");
    for (size_t i = 0; i < decision->n_images && !status; i++) {
        status = ica_number_list_add(&marking->images, decision->images[i], err);
    }
    return status;
}

enum ica_status ica_lookup_marked(struct ica_collection_queries *queries, enum ica_marked wanted,
                                  struct ica_number_list *out, struct ica_error *err)
{
    struct marking marking = {0};
    enum ica_status status =
        queries->reader.ops->decisions(&queries->reader, add_marking, &marking, err);
    int64_t *images = marking.images.items;
    size_t n = images ? ica_numbers_sort_unique(images, marking.images.n) : 0;
    struct ica_cull_mark *marks = ica_array_new(n, sizeof *marks);
    if (!status && !marks) {
        status = ica_error_nomem(err, "the decisions");
    } else if (!status) {
        ica_cull_marks_make(&marking.decisions, images, n, marks);
    }
    for (size_t i = 0; marks && i < n && !status; i++) {
        bool is_marked = wanted == ICA_MARKED_ASIDE  ? marks[i].is_aside
                         : wanted == ICA_MARKED_FINE ? marks[i].is_fine
                                                     : marks[i].is_favourite;
        status = is_marked ? ica_number_list_add(out, images[i], err) : ICA_OK;
    }
    free(marks);
    free(images);
    ica_decisions_clear(&marking.decisions);
    return status;
}

static enum ica_status apply_to_albums(void *context, const struct ica_decision *decision,
                                       struct ica_error *err)
{
    return ica_user_albums_apply(context, decision, err);
}

enum ica_status ica_lookup_albums(struct ica_collection_queries *queries,
                                  struct ica_user_albums *out, struct ica_error *err)
{
    return queries->reader.ops->decisions(&queries->reader, apply_to_albums, out, err);
}

enum ica_status ica_lookup_shown_part(struct ica_collection_queries *queries,
                                      struct ica_user_album *album, struct ica_error *err)
{
    const struct ica_image_query query = {.filter = {.numbers = album->images,
                                                     .n_numbers = album->n,
                                                     .is_embedded = true,
                                                     .is_visible = true},
                                          .limit = SIZE_MAX};
    struct ica_number_list shown = {0};
    enum ica_status status =
        album->n > 0 ? ica_lookup_images(queries, &query, &shown, err) : ICA_OK;
    ica_user_album_narrow(album, shown.items, shown.n);
    free(shown.items);
    return status;
}

enum ica_status ica_lookup_album(struct ica_collection_queries *queries, int64_t id,
                                 struct ica_number_list *out, struct ica_error *err)
{
    struct ica_user_albums albums = {0};
    enum ica_status status = ica_lookup_albums(queries, &albums, err);
    struct ica_user_album *album = ica_user_albums_find(&albums, id);
    if (!status) {
        status = album ? ica_lookup_shown_part(queries, album, err)
                       : ica_error_set(err, ICA_ENOTFOUND, "Album %lld not found.", (long long)id);
    }
    for (size_t i = 0; album && i < album->n && !status; i++) {
        status = ica_number_list_add(out, album->images[i], err);
    }
    ica_user_albums_clear(&albums);
    return status;
}

static enum ica_status add_grouping_id(void *context, const struct ica_grouping_summary *summary,
                                       struct ica_error *err)
{
    return ica_number_list_add(context, summary->grouping.id, err);
}

enum ica_status ica_lookup_grouping_ids(struct ica_collection_queries *queries,
                                        struct ica_number_list *out, struct ica_error *err)
{
    return queries->ops->groupings(queries, add_grouping_id, out, err);
}

static enum ica_status add_hidden(void *context, const struct ica_assignment *assignment,
                                  struct ica_error *err)
{
    struct ica_hidden_images *hidden = context;
    if (!ICA_RESERVE(hidden->items, hidden->capacity, hidden->n + 1)) {
        return ica_error_nomem(err, "the hidden images");
    }
    hidden->items[hidden->n++] = *assignment;
    return ICA_OK;
}

enum ica_status ica_lookup_hidden(struct ica_collection_queries *queries, int64_t grouping,
                                  struct ica_hidden_images *out, struct ica_error *err)
{
    *out = (struct ica_hidden_images){.queries = queries, .grouping = grouping};
    return queries->ops->hidden(queries, grouping, add_hidden, out, err);
}

bool ica_is_hidden_image(const struct ica_hidden_images *hidden, int64_t image)
{
    const struct ica_assignment key = {.image = image};
    return hidden->n > 0 &&
           bsearch(&key, hidden->items, hidden->n, sizeof key, ica_assignment_compare);
}

enum ica_status ica_lookup_visible_part(const struct ica_hidden_images *hidden,
                                        struct ica_group *group, size_t limit,
                                        struct ica_number_list *members, struct ica_error *err)
{
    size_t first_flagged = group->n_images - group->n_flagged;
    size_t n_hidden = 0;
    for (size_t i = 0; i < hidden->n; i++) {
        if (hidden->items[i].group == group->id) {
            n_hidden++;
            group->n_flagged -= hidden->items[i].position >= first_flagged;
        }
    }
    group->n_images -= n_hidden;
    bool needs_cover = ica_is_hidden_image(hidden, group->cover);
    size_t n_wanted = ica_size_min(limit + (limit == 0 && needs_cover), group->n_images);
    struct ica_number_list all = {0};
    enum ica_status status = n_wanted == 0
                                 ? ICA_OK
                                 : ica_lookup_members(hidden->queries, hidden->grouping, group->id,
                                                      n_wanted + n_hidden, &all, err);
    for (size_t i = 0; i < all.n && !status; i++) {
        if (!ica_is_hidden_image(hidden, all.items[i])) {
            group->cover = needs_cover ? all.items[i] : group->cover;
            needs_cover = false;
            status = members && members->n < limit ? ica_number_list_add(members, all.items[i], err)
                                                   : ICA_OK;
        }
    }
    free(all.items);
    return status;
}

static enum ica_status append_text(void *context, const struct ica_stored_annotation *stored,
                                   struct ica_error *err)
{
    return ica_buffer_append_text(context, stored->annotation.text, err);
}

enum ica_status ica_lookup_text(struct ica_collection_queries *queries, int64_t image,
                                struct ica_buffer *out, struct ica_error *err)
{
    const struct ica_annotation_query query = {.analyser = ICA_TEXT_ANALYSER, .image = image};
    return queries->ops->annotations(queries, &query, append_text, out, err);
}

struct phrase_lookup {
    const char *phrase;
    struct ica_number_list *whole;
    struct ica_number_list *begun;
};

static enum ica_status sort_text(void *context, int64_t image, const char *text,
                                 struct ica_error *err)
{
    const struct phrase_lookup *lookup = context;
    enum ica_text_match match = ica_text_match(text, lookup->phrase);
    struct ica_number_list *list = match == ICA_MATCH_WHOLE ? lookup->whole : lookup->begun;
    return match && list ? ica_number_list_add(list, image, err) : ICA_OK;
}

enum ica_status ica_lookup_phrase(struct ica_collection_queries *queries, const char *phrase,
                                  struct ica_number_list *whole, struct ica_number_list *begun,
                                  struct ica_error *err)
{
    char folded[ICA_MAX_QUERY_PHRASE];
    return ica_text_fold(phrase, folded, sizeof folded)
               ? queries->ops->find_phrase(queries, folded, begun != NULL, sort_text,
                                           &(struct phrase_lookup){phrase, whole, begun}, err)
               : ICA_OK;
}

struct visible_themes {
    struct ica_theme_list *list;
    struct ica_hidden_images hidden;
};

static enum ica_status add_to_theme(void *context, const struct ica_group *group,
                                    struct ica_error *err)
{
    struct visible_themes *themes = context;
    struct ica_group shown = *group;
    enum ica_status status = ica_lookup_visible_part(&themes->hidden, &shown, 0, NULL, err);
    return status || group->is_hidden || shown.n_images == 0
               ? status
               : ica_theme_list_add(themes->list, group->theme, group->id, shown.n_images, err);
}

enum ica_status ica_lookup_themes(struct ica_collection_queries *queries, int64_t grouping,
                                  struct ica_theme_list *out, struct ica_error *err)
{
    const struct ica_group_query all = {.grouping = grouping};
    struct visible_themes themes = {.list = out};
    enum ica_status status = ica_lookup_hidden(queries, grouping, &themes.hidden, err);
    status = status ? status : queries->ops->groups(queries, &all, add_to_theme, &themes, err);
    free(themes.hidden.items);
    return status;
}

static enum ica_status copy_decision(void *decisions, const struct ica_decision *decision,
                                     struct ica_error *err)
{
    return ica_decisions_add(decisions, decision) ? ICA_OK : ica_error_nomem(err, "a decision");
}

enum ica_status ica_lookup_decisions(struct ica_collection_reader *reader,
                                     struct ica_decisions *out, struct ica_error *err)
{
    return reader->ops->decisions(reader, copy_decision, out, err);
}
