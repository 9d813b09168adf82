/* SPDX-License-Identifier: Apache-2.0 */
/* Adds, changes, chooses and deletes groupings: the alternative ways to group one collection. */
#include "application/collections/optimistic_change.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "application/collections/grouping_settings.h"
#include "application/collections/lookups.h"
#include "application/sorting/learnt_classes.h"
#include "base/text.h"

struct grouping_builder {
    struct ica_change_maker base;
    struct ica_grouping grouping;
    const char *name;
    const char *settings;
    int64_t id; /* 0 = create a grouping */
    char old_name[ICA_MAX_COLLECTION_NAME];
    char *old_settings; /* owned */
};

static enum ica_status copy_old_settings(void *context, const struct ica_grouping_summary *summary,
                                         struct ica_error *err)
{
    struct grouping_builder *builder = context;
    if (summary->grouping.id != builder->id) {
        return ICA_OK;
    }
    (void)snprintf(builder->old_name, sizeof builder->old_name, "%s", summary->grouping.name);
    builder->grouping.is_due = summary->grouping.is_due;
    if (builder->settings) {
        bool is_same = strcmp(builder->settings, summary->grouping.settings) == 0;
        builder->grouping.is_due |= !is_same;
        return is_same ? ICA_OK
                       : ica_grouping_settings_check_change(summary->grouping.settings,
                                                            builder->settings, err);
    }
    free(builder->old_settings);
    builder->grouping.settings = builder->old_settings = ica_text_copy(summary->grouping.settings);
    return builder->old_settings ? ICA_OK : ica_error_nomem(err, "the options");
}

struct scope_search {
    int64_t scope;
    bool is_used;
};

static enum ica_status match_scope(void *context, const struct ica_decision *decision,
                                   struct ica_error *err)
{
    struct scope_search *search = context;
    (void)err;
    search->is_used |= decision->scope == search->scope;
    return ICA_OK;
}

/* Check the source of new classes. They skip the id of a removed grouping whose answers are still
 * in the log. */
static enum ica_status begin_classes(struct ica_grouping *grouping, int64_t from,
                                     struct ica_collection_queries *queries, struct ica_error *err)
{
    struct ica_found_grouping source;
    enum ica_status status = ica_lookup_grouping(queries, from, &source, err);
    if (!status && !source.id) {
        return ica_error_set(err, ICA_ENOTFOUND, "Grouping %lld not found.", (long long)from);
    }
    if (!status && source.n_groups > ICA_MAX_LEARNT_CLASSES) {
        return ica_error_set(err, ICA_EINVALID,
                             "Grouping %lld has %zu groups, but there can be only %d classes. Make "
                             "it coarser first.",
                             (long long)from, source.n_groups, ICA_MAX_LEARNT_CLASSES);
    }
    for (struct scope_search search = {.is_used = true}; !status && search.is_used;) {
        search = (struct scope_search){.scope = ica_grouping_scope(grouping)};
        status = queries->reader.ops->decisions(&queries->reader, match_scope, &search, err);
        grouping->id += search.is_used;
    }
    return status;
}

struct twin_search {
    const struct grouping_builder *builder;
    struct ica_number_list ids;
    struct ica_number_list scopes;
};

static enum ica_status match_twin(void *context, const struct ica_grouping_summary *summary,
                                  struct ica_error *err)
{
    struct twin_search *search = context;
    const struct ica_grouping *other = &summary->grouping;
    if (ica_grouping_classes_from(other->settings) !=
            ica_grouping_classes_from(search->builder->settings) ||
        ica_grouping_draft(other->settings) ||
        strcmp(other->name, search->builder->name ? search->builder->name : "") != 0) {
        return ICA_OK;
    }
    enum ica_status status = ica_number_list_add(&search->ids, other->id, err);
    return status ? status : ica_number_list_add(&search->scopes, ica_grouping_scope(other), err);
}

/* A script that makes the same classes again must not shadow their answers. So it gets the classes
 * that exist, which start from a new draft only if nobody has worked on them. */
static enum ica_status reuse_classes(struct grouping_builder *builder,
                                     struct ica_collection_queries *queries, bool *is_due,
                                     struct ica_error *err)
{
    struct twin_search twins = {.builder = builder};
    struct scope_search answers = {0};
    enum ica_status status = queries->ops->groupings(queries, match_twin, &twins, err);
    for (size_t i = twins.ids.n; i-- > 0 && !answers.is_used && !status;) {
        builder->id = twins.ids.items[i];
        answers.scope = twins.scopes.items[i];
        status = queries->reader.ops->decisions(&queries->reader, match_scope, &answers, err);
    }
    builder->settings = builder->id ? NULL : builder->settings;
    *is_due = builder->id && !answers.is_used;
    free(twins.ids.items);
    free(twins.scopes.items);
    return status;
}

static enum ica_status make_grouping(struct ica_change_maker *base,
                                     struct ica_collection_queries *queries,
                                     struct ica_collection_change *change, struct ica_error *err)
{
    struct grouping_builder *builder = (struct grouping_builder *)base;
    struct ica_found_grouping found;
    bool is_due = false;
    bool makes_classes = !builder->id && builder->settings &&
                         ica_grouping_classes_from(builder->settings) &&
                         !ica_grouping_draft(builder->settings);
    enum ica_status status = makes_classes ? reuse_classes(builder, queries, &is_due, err) : ICA_OK;
    status = status ? status : ica_lookup_grouping(queries, builder->id, &found, err);
    if (status) {
        return status;
    }
    if (builder->id && !found.id) {
        return ica_error_set(err, ICA_ENOTFOUND, "Grouping %lld not found.",
                             (long long)builder->id);
    }
    builder->grouping =
        (struct ica_grouping){.id = builder->id ? builder->id : found.last_id + 1,
                              .name = builder->name ? builder->name : builder->old_name,
                              .settings = builder->settings ? builder->settings : "",
                              .reason = "",
                              .is_due = true};
    status = queries->ops->groupings(queries, copy_old_settings, builder, err);
    builder->grouping.is_due |= is_due;
    int64_t from = builder->id ? 0 : ica_grouping_classes_from(builder->grouping.settings);
    status = status || !from ? status : begin_classes(&builder->grouping, from, queries, err);
    int64_t draft = from ? ica_grouping_draft(builder->grouping.settings) : 0;
    status = status || draft <= 0 ? status : begin_classes(&builder->grouping, draft, queries, err);
    *(builder->id ? &change->grouping_settings : &change->grouping) = &builder->grouping;
    return status;
}

enum ica_status ica_collections_put_grouping(struct ica_collections *self, const char *id,
                                             int64_t revision, int64_t *grouping, const char *name,
                                             const char *settings, struct ica_error *err)
{
    struct grouping_builder builder = {
        .base.make = make_grouping, .name = name, .settings = settings, .id = *grouping};
    enum ica_status status = name && *name ? ica_collection_name_check(name, err) : ICA_OK;
    if (!status && settings) {
        status = ica_collections_check_settings(self, settings, err);
    }
    if (!status) {
        status = ica_optimistic_change(self, id, revision, &builder.base, err);
    }
    free(builder.old_settings);
    *grouping = builder.grouping.id;
    return status;
}

/* Chooses a grouping, or deletes it. */
struct verdict {
    struct ica_change_maker base;
    int64_t grouping;
    bool deletes;
};

static enum ica_status make_verdict(struct ica_change_maker *base,
                                    struct ica_collection_queries *queries,
                                    struct ica_collection_change *change, struct ica_error *err)
{
    const struct verdict *verdict = (const struct verdict *)base;
    struct ica_found_grouping found;
    enum ica_status status = ica_lookup_grouping(queries, verdict->grouping, &found, err);
    if (status) {
        return status;
    }
    if (!found.id || verdict->grouping == 0) {
        return ica_error_set(err, ICA_ENOTFOUND, "Grouping %lld not found.",
                             (long long)verdict->grouping);
    }
    if (verdict->deletes && found.n_groupings == 1) {
        return ica_error_set(err, ICA_EINVALID, "Cannot delete a collection's only grouping.");
    }
    *(verdict->deletes ? &change->removed_grouping : &change->chosen_grouping) = verdict->grouping;
    return ICA_OK;
}

enum ica_status ica_collections_choose_grouping(struct ica_collections *self, const char *id,
                                                int64_t grouping, struct ica_error *err)
{
    struct verdict choice = {.base.make = make_verdict, .grouping = grouping};
    return ica_optimistic_change(self, id, 0, &choice.base, err);
}

enum ica_status ica_collections_remove_grouping(struct ica_collections *self, const char *id,
                                                int64_t revision, int64_t grouping,
                                                struct ica_error *err)
{
    struct verdict removal = {.base.make = make_verdict, .grouping = grouping, .deletes = true};
    return ica_optimistic_change(self, id, revision, &removal.base, err);
}
