/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the groups whose generated names (texts) no longer fit their members. Groups that kept
 * their size in an edit are skipped. */
#include "application/collections/naming/group_states.h"

#include <stdio.h>
#include <stdlib.h>

#include "application/collections/lookups.h"
#include "base/memory.h"
#include "base/text.h"

/* ---- Sizes before an edit ---- */

static enum ica_status add_count(void *context, struct ica_group_count count, struct ica_error *err)
{
    struct ica_group_counts *sizes = context;
    if (!ICA_RESERVE(sizes->counts, sizes->capacity, sizes->n + 1)) {
        return ica_error_nomem(err, "the groups");
    }
    sizes->counts[sizes->n++] = count;
    return ICA_OK;
}

static int compare_groups(const void *a, const void *b)
{
    const struct ica_group_count *left = a;
    const struct ica_group_count *right = b;
    int order = ica_number_compare(&left->grouping, &right->grouping);
    return order ? order : ica_number_compare(&left->group, &right->group);
}

void ica_group_counts_load(struct ica_group_counts *sizes, struct ica_collections *collections,
                           const char *id)
{
    struct ica_collection_queries *queries = NULL;
    if (!ica_collections_query(collections, id, &queries, NULL)) {
        sizes->images_revision = queries->reader.collection.images_revision;
        (void)queries->ops->group_counts(queries, add_count, sizes, NULL);
        ica_collection_queries_close(queries);
    }
}

/* Whether the group existed with that size. */
static bool group_counts_has(const struct ica_group_counts *sizes, struct ica_group_count count)
{
    const struct ica_group_count *known =
        sizes->counts ? bsearch(&count, sizes->counts, sizes->n, sizeof count, compare_groups)
                      : NULL;
    return known && known->n_images == count.n_images;
}

void ica_group_counts_clear(struct ica_group_counts *sizes)
{
    free(sizes->counts);
    *sizes = (struct ica_group_counts){0};
}

/* ---- The states ---- */

/* A group's current members, compared with those that clustering assigned to it. */
struct tally {
    size_t n_images;
    bool is_examined;                      /* else the lists and numbers below stay empty */
    struct ica_number_list members;        /* ascending */
    struct ica_number_list former_members; /* assigned by clustering, since moved or removed */
    size_t n_found;                        /* assigned by clustering, not counting removed images */
    size_t n_shared;
    const struct ica_group_text *text; /* the effective text, or NULL */
    bool has_undone_text;              /* tied to an undone edit, which may be another group's */
};

struct loader {
    struct ica_group_states *states;
    struct ica_collection_queries *queries;
    const struct ica_group_counts *before;
    int64_t id; /* grouping id */
    const struct ica_grouping *found;
    struct tally *tallies; /* indexed by group id */
    size_t n_ids;
    size_t n_groups;
};

/* NULL for ICA_NO_CLUSTER. */
static struct tally *tally_of(const struct loader *loader, int64_t group)
{
    return group >= 0 && (size_t)group < loader->n_ids ? &loader->tallies[group] : NULL;
}

static enum ica_status read_members(struct ica_collection_queries *queries, int64_t grouping,
                                    int64_t group, struct ica_number_list *out,
                                    struct ica_error *err)
{
    enum ica_status status = ica_lookup_members(queries, grouping, group, SIZE_MAX, out, err);
    out->n = ica_numbers_sort_unique(out->items, out->n);
    return status;
}

static enum ica_status count_group(void *context, struct ica_group_count count,
                                   struct ica_error *err)
{
    struct loader *loader = context;
    struct tally *tally = tally_of(loader, count.group);
    if (!tally || count.grouping != loader->id) {
        return ICA_OK;
    }
    loader->n_groups++;
    tally->n_images = count.n_images;
    tally->is_examined = tally->has_undone_text || !group_counts_has(loader->before, count);
    return tally->is_examined
               ? read_members(loader->queries, loader->id, count.group, &tally->members, err)
               : ICA_OK;
}

static enum ica_status compare_with_found(const struct loader *loader, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < loader->found->n_assignments && !status; i++) {
        const struct ica_assignment *found = &loader->found->assignments[i];
        struct tally *tally = tally_of(loader, found->group);
        if (!tally || !tally->is_examined) {
            continue;
        }
        if (ica_number_find(tally->members.items, tally->members.n, found->image) != SIZE_MAX) {
            tally->n_shared++;
        } else {
            status = ica_number_list_add(&tally->former_members, found->image, err);
        }
    }
    return status;
}

static enum ica_status count_found(const struct loader *loader, struct ica_error *err)
{
    struct ica_collection_queries *queries = loader->queries;
    enum ica_status status = compare_with_found(loader, err);
    for (size_t id = 0; id < loader->n_ids && !status; id++) {
        struct tally *tally = &loader->tallies[id];
        const struct ica_image_query former_members = {
            .filter = {.numbers = tally->former_members.items,
                       .n_numbers = tally->former_members.n}};
        size_t n_elsewhere = 0;
        if (tally->former_members.n > 0) {
            status = queries->ops->count(queries, &former_members, &n_elsewhere, NULL, err);
        }
        tally->n_found = tally->n_shared + n_elsewhere;
    }
    return status;
}

static void choose_texts(const struct loader *loader)
{
    for (size_t i = 0; i < loader->found->n_texts; i++) {
        const struct ica_group_text *text = &loader->found->texts[i];
        struct tally *tally = tally_of(loader, text->group);
        if (tally && text->decision <= loader->states->last_membership_edit) {
            tally->text = text;
        } else if (tally) {
            tally->has_undone_text = true;
        }
    }
}

static bool is_unedited(const struct tally *tally)
{
    return !ica_group_changed_much(tally->n_found, tally->members.n, tally->n_shared);
}

static bool text_fits(const struct tally *tally)
{
    const struct ica_member_sample *described = &tally->text->members;
    if (tally->text->origin == ICA_TEXT_FIXED) {
        return true;
    }
    if (described->n == 0) {
        return is_unedited(tally);
    }
    size_t n_shared = ica_member_sample_overlap(described, tally->members.items, tally->members.n);
    return !ica_group_changed_much(described->n_members, tally->members.n, n_shared);
}

static struct ica_group_state survey_group(const struct loader *loader, int64_t id)
{
    const struct tally *tally = tally_of(loader, id);
    const struct ica_group_text *text = tally->text;
    struct ica_group_state group = {
        .id = id,
        .members = {.n_members = tally->n_images},
        .origin = text ? text->origin : ICA_TEXT_QUICK,
    };
    if (tally->is_examined) {
        group.members = ica_member_sample_take(tally->members.items, tally->members.n);
        group.is_outdated = !text || !text_fits(tally);
        group.is_unedited = is_unedited(tally) && (!text || text->decision == 0);
    } else {
        group.is_unedited = text && text->decision == 0 && text->members.n == 0;
    }
    if (group.is_outdated && !group.is_unedited) {
        group.decision = loader->states->last_membership_edit;
    } else if (text) {
        group.decision = text->decision;
    }
    if (text) {
        struct ica_description *description = &group.description;
        ica_text_store(description->text, sizeof description->text, text->text);
        description->score = text->score;
        description->is_broad = text->is_broad;
        memcpy(description->label, text->label, sizeof description->label);
    }
    return group;
}

static int largest_first(const void *a, const void *b)
{
    const struct ica_group_state *left = a;
    const struct ica_group_state *right = b;
    if (left->members.n_members != right->members.n_members) {
        return left->members.n_members > right->members.n_members ? -1 : 1;
    }
    return ica_number_compare(&left->id, &right->id);
}

static enum ica_status list_groups(const struct loader *loader, struct ica_error *err)
{
    struct ica_group_states *states = loader->states;
    states->groups = ica_array_new(loader->n_groups, sizeof *states->groups);
    if (!states->groups) {
        return ica_error_nomem(err, "the groups");
    }
    for (size_t id = 0; id < loader->n_ids; id++) {
        if (loader->tallies[id].n_images > 0) {
            states->groups[states->n++] = survey_group(loader, (int64_t)id);
        }
    }
    qsort(states->groups, states->n, sizeof *states->groups, largest_first);
    return ICA_OK;
}

static enum ica_status survey_grouping(void *context, const struct ica_grouping *grouping,
                                       struct ica_error *err)
{
    struct loader *loader = context;
    struct ica_collection_queries *queries = loader->queries;
    if (grouping->id != loader->id || grouping->is_due) {
        return ICA_OK;
    }
    loader->found = grouping;
    choose_texts(loader);
    ica_buffer_init(&loader->states->settings, SIZE_MAX);
    enum ica_status status =
        ica_buffer_append_text(&loader->states->settings, grouping->settings, err);
    status = status ? status : queries->ops->group_counts(queries, count_group, loader, err);
    status = status ? status : count_found(loader, err);
    return status ? status : list_groups(loader, err);
}

enum ica_status ica_group_states_load(struct ica_group_states *states,
                                      struct ica_collection_queries *queries, int64_t grouping,
                                      const struct ica_group_counts *before, struct ica_error *err)
{
    struct ica_collection_history history = {0};
    enum ica_status status = queries->ops->history(queries, &history, err);
    if (status) {
        return status;
    }
    states->last_membership_edit = history.last_membership_edit;
    struct loader loader = {.states = states,
                            .queries = queries,
                            .before = before,
                            .id = grouping,
                            .n_ids = (size_t)queries->reader.collection.next_group};
    loader.tallies = ica_array_new(loader.n_ids, sizeof *loader.tallies);
    if (!loader.tallies) {
        return ica_error_nomem(err, "the groups");
    }
    status = queries->reader.ops->groupings(&queries->reader, survey_grouping, &loader, err);
    for (size_t id = 0; id < loader.n_ids; id++) {
        free(loader.tallies[id].members.items);
        free(loader.tallies[id].former_members.items);
    }
    free(loader.tallies);
    return status;
}

enum ica_status ica_group_state_sample(struct ica_group_state *group,
                                       struct ica_collections *collections, const char *id,
                                       int64_t grouping, struct ica_error *err)
{
    struct ica_collection_queries *queries = NULL;
    struct ica_number_list members = {0};
    if (group->members.n > 0) {
        return ICA_OK;
    }
    enum ica_status status = ica_collections_query(collections, id, &queries, err);
    status = status ? status : read_members(queries, grouping, group->id, &members, err);
    ica_collection_queries_close(queries);
    group->members = ica_member_sample_take(members.items, members.n);
    free(members.items);
    return status;
}

void ica_group_states_clear(struct ica_group_states *states)
{
    ica_buffer_clear(&states->settings);
    free(states->groups);
    *states = (struct ica_group_states){0};
}
