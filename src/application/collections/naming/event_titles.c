/* SPDX-License-Identifier: Apache-2.0 */
/* Titles the groups of a collection's grouping by events, from the dates and places of all members.
 */
#include "application/collections/naming/event_titles.h"

#include <stdlib.h>

#include "base/memory.h"
#include "base/order.h"
#include "base/text.h"
#include "domain/events/albums.h"
#include "domain/events/title.h"

struct member {
    int64_t group;
    struct ica_capture capture;
    char *path; /* owned */
};

struct member_list {
    struct member *items;
    size_t n;
    size_t capacity;
};

struct ica_event_titles {
    size_t n;
    int64_t *groups;              /* per row, ascending */
    struct ica_capture *captures; /* per row */
    size_t *rows;                 /* 0, 1, 2, ...; each group's members are a slice of this */
    struct ica_title_context context;
    struct ica_scratch memory;
};

static enum ica_status add_member(void *context, const struct ica_collection_image *image,
                                  const struct ica_assignment *assignment, struct ica_error *err)
{
    struct member_list *list = context;
    if (!ICA_RESERVE(list->items, list->capacity, list->n + 1)) {
        return ica_error_nomem(err, "the titles");
    }
    list->items[list->n++] = (struct member){assignment->group, ica_capture_of(&image->info),
                                             ica_text_copy(image->path)};
    return list->items[list->n - 1].path ? ICA_OK : ica_error_nomem(err, "the titles");
}

static int compare_members(const void *left, const void *right)
{
    const struct member *a = left;
    const struct member *b = right;
    return a->group != b->group ? ica_number_compare(&a->group, &b->group)
                                : ica_capture_compare(&a->capture, &b->capture);
}

static enum ica_status index_members(struct ica_event_titles *titles, struct member_list *list,
                                     enum ica_language language, struct ica_error *err)
{
    titles->groups = ica_scratch_array(&titles->memory, list->n, sizeof *titles->groups);
    titles->captures = ica_scratch_array(&titles->memory, list->n, sizeof *titles->captures);
    titles->rows = ica_scratch_array(&titles->memory, list->n, sizeof *titles->rows);
    const char **paths = ica_scratch_array(&titles->memory, list->n, sizeof *paths);
    if (titles->memory.failed) {
        return ica_error_nomem(err, "the titles");
    }
    if (list->n > 0) {
        qsort(list->items, list->n, sizeof *list->items, compare_members);
    }
    for (titles->n = 0; titles->n < list->n; titles->n++) {
        titles->groups[titles->n] = list->items[titles->n].group;
        titles->captures[titles->n] = list->items[titles->n].capture;
        titles->rows[titles->n] = titles->n;
        paths[titles->n] = list->items[titles->n].path;
    }
    enum ica_status status =
        ica_albums_find(titles->captures, paths, titles->n, &titles->memory, err);
    return status ? status
                  : ica_title_context_init(&titles->context, titles->captures, titles->n, language,
                                           err);
}

enum ica_status ica_event_titles_load(struct ica_event_titles **out,
                                      struct ica_collections *collections, const char *id,
                                      int64_t grouping, enum ica_language language,
                                      struct ica_error *err)
{
    const struct ica_image_query all = {.grouping = grouping, .limit = ICA_MAX_COLLECTION_IMAGES};
    struct ica_collection_queries *queries = NULL;
    struct member_list list = {0};
    *out = calloc(1, sizeof **out);
    if (!*out) {
        return ica_error_nomem(err, "the titles");
    }
    enum ica_status status = ica_collections_query(collections, id, &queries, err);
    status = status ? status : queries->ops->images(queries, &all, add_member, &list, err);
    ica_collection_queries_close(queries);
    status = status ? status : index_members(*out, &list, language, err);
    for (size_t i = 0; i < list.n; i++) {
        free(list.items[i].path);
    }
    free(list.items);
    return status;
}

static size_t count_below(const struct ica_event_titles *titles, int64_t group)
{
    size_t low = 0;
    ICA_LOWER_BOUND(low, titles->n, k, titles->groups[k] < group);
    return low;
}

/* The event has no members if the group has gone since the states were loaded. */
static struct ica_cluster event_of(const struct ica_event_titles *titles, int64_t group)
{
    size_t first = count_below(titles, group);
    return (struct ica_cluster){.members = titles->rows + first,
                                .n_members = count_below(titles, group + 1) - first};
}

void ica_event_titles_check(const struct ica_event_titles *titles, struct ica_group_states *states)
{
    for (size_t g = 0; g < states->n; g++) {
        struct ica_group_state *group = &states->groups[g];
        struct ica_cluster event = event_of(titles, group->id);
        struct ica_period period;
        if (group->members.n > 0 && group->origin != ICA_TEXT_FIXED &&
            ica_period_find(titles->captures, event.members, event.n_members, &period)) {
            group->is_outdated |=
                !ica_title_has_period(group->description.text, &period, titles->context.language);
        }
    }
}

enum ica_status ica_event_titles_write(const struct ica_event_titles *titles,
                                       const int64_t groups[], size_t n,
                                       struct ica_description descriptions[], struct ica_error *err)
{
    struct ica_cluster *events = ica_array_new(n, sizeof *events);
    if (!events) {
        return ica_error_nomem(err, "the titles");
    }
    for (size_t i = 0; i < n; i++) {
        events[i] = event_of(titles, groups[i]);
    }
    enum ica_status status = ica_titles_write(&titles->context, events, n, descriptions, err);
    free(events);
    return status;
}

void ica_event_titles_free(struct ica_event_titles *titles)
{
    if (titles) {
        ica_title_context_clear(&titles->context);
        ica_scratch_clear(&titles->memory);
        free(titles);
    }
}
