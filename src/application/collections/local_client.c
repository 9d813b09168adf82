/* SPDX-License-Identifier: Apache-2.0 */
/* Implements the collection client by calling the use cases in this process, without a server. */
#include "application/collections/local_client.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "application/access/access.h"
#include "application/collections/analysis/analysis.h"
#include "application/collections/derived/burst_list.h"
#include "application/collections/derived/outliers.h"
#include "application/collections/naming/group_names.h"
#include "application/collections/search/collection_search.h"
#include "application/collections/update/grouping_update.h"
#include "application/jobs/maintenance.h"
#include "base/log.h"
#include "base/memory.h"

struct local_client {
    struct ica_collection_client base;
    struct ica_jobs_config jobs;
};

static struct ica_collections *collections_of(struct ica_collection_client *self)
{
    return ((struct local_client *)self)->jobs.collections;
}

static struct ica_collection_store *store_of(struct ica_collection_client *self)
{
    return ica_collections_config(collections_of(self))->store;
}

static enum ica_status list(struct ica_collection_client *self, ica_visit_collection *visit,
                            void *context, struct ica_error *err)
{
    return store_of(self)->ops->list(store_of(self), NULL, visit, context, err);
}

static enum ica_status open_reader(struct ica_collection_client *self, const char *id,
                                   struct ica_collection_reader **out, struct ica_error *err)
{
    struct ica_collection_queries *queries;
    enum ica_status status = ica_collections_query(collections_of(self), id, &queries, err);
    *out = status ? NULL : &queries->reader;
    return status;
}

static enum ica_status create(struct ica_collection_client *self, const char *name,
                              const char *folder, const char *settings,
                              char id[ICA_COLLECTION_ID_SIZE], struct ica_error *err)
{
    struct ica_collection created;
    enum ica_status status =
        ica_collections_create(collections_of(self), name, folder, settings, "", &created, err);
    memcpy(id, created.id, sizeof created.id);
    return status;
}

static enum ica_status relocate(struct ica_collection_client *self, const char *id,
                                const char *folder, struct ica_error *err)
{
    return ica_collections_change(collections_of(self), id, 0, NULL, folder, err);
}

static enum ica_status remove_collection(struct ica_collection_client *self, const char *id,
                                         struct ica_error *err)
{
    return ica_maintenance_remove(collections_of(self), id, err);
}

static enum ica_status update(struct ica_collection_client *self, const char *id,
                              enum ica_update_kind kind, const struct ica_monitor *monitor,
                              struct ica_update_report *report, struct ica_error *err)
{
    struct ica_collection_summary summary = {0};
    enum ica_status status =
        ica_jobs_run_now(&((struct local_client *)self)->jobs, id, kind, monitor, &summary, err);
    report->n_missing = summary.n_missing;
    report->n_private = summary.n_private;
    memcpy(report->message, summary.like_hidden, sizeof report->message);
    return status ? status : ica_analyses_complete(collections_of(self), id, monitor, err);
}

static enum ica_status put_grouping(struct ica_collection_client *self, const char *id,
                                    int64_t *grouping, const char *name, const char *settings,
                                    struct ica_error *err)
{
    return ica_collections_put_grouping(collections_of(self), id, 0, grouping, name, settings, err);
}

static enum ica_status search(struct ica_collection_client *self, const char *id,
                              const struct ica_collection_query *query,
                              const struct ica_monitor *monitor, struct ica_collection_hits *hits,
                              struct ica_error *err)
{
    const struct ica_search_patience patience = {monitor};
    return ica_collection_search(collections_of(self), id, query, &patience, hits, err);
}

static enum ica_status outliers(struct ica_collection_client *self, const char *id,
                                const struct ica_outlier_request *request,
                                struct ica_outlier_hit out[], size_t *n, struct ica_error *err)
{
    struct ica_snapshot *snapshot = NULL;
    struct ica_outlier_query query = {.threshold = request->threshold, .limit = request->limit};
    struct ica_outlier *found = ica_array_new(request->limit, sizeof *found);
    *n = 0;
    if (!found) {
        return ica_error_nomem(err, "the outliers");
    }
    enum ica_status status = ica_collections_snapshot(collections_of(self), id, &snapshot, err);
    if (!status) {
        query.grouping = ica_snapshot_find_grouping(snapshot, request->grouping);
        status = query.grouping == SIZE_MAX
                     ? ica_error_set(err, ICA_ENOTFOUND, "Grouping not found in this collection.")
                     : ica_outliers_find(collections_of(self), snapshot, &query, found, n, err);
    }
    for (size_t i = 0; i < *n && !status; i++) {
        out[i] = (struct ica_outlier_hit){snapshot->images->numbers[found[i].image], found[i].score,
                                          found[i].nearest, found[i].atypicality};
    }
    ica_snapshot_release(snapshot);
    free(found);
    return status;
}

static enum ica_status share(struct ica_collection_client *self, const char *id,
                             const struct ica_access_keys *keys, const char *key,
                             enum ica_role role, struct ica_error *err)
{
    return ica_access_share(store_of(self), id, keys, key, role, err);
}

/* A failure here does not undo the edit; the next update names the groups. */
static void name_changed_groups(struct ica_collections *collections, const char *id,
                                const struct ica_group_counts *before)
{
    struct ica_error error = {0};
    bool can_refine = false;
    if (!ica_collections_config(collections)->engine->embedder) {
        return;
    }
    struct ica_followers followers = {0};
    if (ica_grouping_follow_answers(collections, id, ICA_ALL_GROUPINGS, &followers, &error) ||
        ica_group_names_refresh(collections, id, before, &can_refine, &error) ||
        (can_refine && ica_groupings_follow_edit(collections, id, &error)) ||
        (can_refine && ica_group_names_refine(collections, id, NULL, &error))) {
        ica_log(ICA_LOG_WARNING, "collections", "The groups keep their old names: %s", error.text);
    }
    free(followers.items);
}

static enum ica_status apply_edit(struct ica_collection_client *self, const char *id,
                                  int64_t revision, const struct ica_edit *edit,
                                  struct ica_error *err)
{
    struct ica_group_counts before = {0};
    bool regroups = edit->kind == ICA_DECISION_GATHER || ica_decision_is_correction(edit->kind);
    if (regroups) {
        ica_group_counts_load(&before, collections_of(self), id);
    }
    struct ica_edit as_owner = *edit;
    as_owner.sees_people = true;
    enum ica_status status =
        ica_collections_edit(collections_of(self), id, revision, &as_owner, NULL, err);
    if (!status && regroups) {
        name_changed_groups(collections_of(self), id, &before);
    }
    ica_group_counts_clear(&before);
    return status;
}

static enum ica_status undo(struct ica_collection_client *self, const char *id, bool redoes,
                            struct ica_error *err)
{
    struct ica_group_counts before = {0};
    ica_group_counts_load(&before, collections_of(self), id);
    const struct ica_undo step = {.redoes = redoes, .sees_people = true};
    enum ica_status status = ica_collections_undo(collections_of(self), id, 0, step, err);
    if (!status) {
        name_changed_groups(collections_of(self), id, &before);
    }
    ica_group_counts_clear(&before);
    return status;
}

static enum ica_status bursts(struct ica_collection_client *self, const char *id,
                              const struct ica_monitor *monitor, struct ica_bursts *out,
                              struct ica_error *err)
{
    struct ica_snapshot *snapshot = NULL;
    enum ica_status status = ica_collections_snapshot(collections_of(self), id, &snapshot, err);
    status =
        status ? status : ica_burst_list_get(out, collections_of(self), snapshot, monitor, err);
    ica_snapshot_release(snapshot);
    return status;
}

static void destroy(struct ica_collection_client *self)
{
    free(self);
}

static const struct ica_collection_client_ops ops = {
    .list = list,
    .read = open_reader,
    .create = create,
    .relocate = relocate,
    .remove = remove_collection,
    .update = update,
    .put_grouping = put_grouping,
    .search = search,
    .bursts = bursts,
    .outliers = outliers,
    .share = share,
    .edit = apply_edit,
    .undo = undo,
    .destroy = destroy,
};

enum ica_status ica_local_client_open(struct ica_collection_client **out,
                                      const struct ica_jobs_config *jobs, struct ica_error *err)
{
    struct local_client *client = calloc(1, sizeof *client);
    *out = client ? &client->base : NULL;
    if (!client) {
        return ica_error_nomem(err, "the collections");
    }
    *client = (struct local_client){.base.ops = &ops, .jobs = *jobs};
    return ICA_OK;
}
