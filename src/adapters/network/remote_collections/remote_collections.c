/* SPDX-License-Identifier: Apache-2.0 */
/* Manages another server's collections and API keys through its HTTP API, for commands run with
 * --server. A decision is a user's edit; a grouping is one clustering of a collection. */
#include "adapters/network/remote_collections/remote_collections.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "adapters/network/remote_collections/remote_json.h"
#include "adapters/network/remote_collections/remote_queries.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/collection/job_state.h"
#include "domain/stages.h"
#include "support/json/domain_json.h"
#include "support/json/json_building.h"
#include "support/json/json_members.h"

#define POLL_NS 200000000L /* interval for polling a job */

struct remote_client {
    struct ica_collection_client base;
    struct ica_api_client *api;
};

static struct ica_api_client *api_of(struct ica_collection_client *self)
{
    return ((struct remote_client *)self)->api;
}

/* A request to /v1/collections/ID + `rest`. */
struct command {
    const char *method;
    const char *rest;
    json_t *body; /* ownership is taken; may be NULL */
    bool needs_revision;
    int64_t revision; /* expected revision; 0: any */
};

static enum ica_status send_command(struct ica_collection_client *self, const char *id,
                                    struct command command, json_t **answer, struct ica_error *err)
{
    char path[ICA_MAX_REMOTE_ADDRESS];
    enum ica_status status = ICA_OK;
    if (command.needs_revision && !command.revision) {
        json_t *now = NULL;
        status = ica_remote_get(api_of(self), id, "", &now, err);
        command.revision = ica_remote_number(now, "revision");
        json_decref(now);
    }
    (void)snprintf(path, sizeof path, "/v1/collections/%s%s", id, command.rest);
    if (!status) {
        status = ica_api_client_ask(api_of(self), command.method, path, command.body,
                                    command.revision, answer, err);
    }
    json_decref(command.body);
    return status;
}

static enum ica_status list(struct ica_collection_client *self, ica_visit_collection *visit,
                            void *context, struct ica_error *err)
{
    json_t *answer = NULL;
    enum ica_status status =
        ica_api_client_ask(api_of(self), "GET", "/v1/collections", NULL, 0, &answer, err);
    const json_t *all = json_object_get(answer, "collections");
    for (size_t i = 0; i < json_array_size(all) && !status; i++) {
        struct ica_collection collection;
        ica_remote_read_collection(json_array_get(all, i), &collection);
        status = visit(context, &collection, err);
    }
    json_decref(answer);
    return status;
}

static enum ica_status open_reader(struct ica_collection_client *self, const char *id,
                                   struct ica_collection_reader **out, struct ica_error *err)
{
    return ica_remote_reader_open(out, api_of(self), id, err);
}

static enum ica_status create(struct ica_collection_client *self, const char *name,
                              const char *folder, const char *settings,
                              char id[ICA_COLLECTION_ID_SIZE], struct ica_error *err)
{
    json_t *answer = NULL;
    json_t *body = json_pack("{s:s, s:o, s:s}", "name", name, "settings",
                             ica_json_settings(settings), "folder", folder);
    enum ica_status status =
        ica_api_client_ask(api_of(self), "POST", "/v1/collections", body, 0, &answer, err);
    (void)snprintf(id, ICA_COLLECTION_ID_SIZE, "%s", ica_member_string(answer, "id"));
    json_decref(body);
    json_decref(answer);
    return status;
}

static enum ica_status relocate(struct ica_collection_client *self, const char *id,
                                const char *folder, struct ica_error *err)
{
    const struct command command = {.method = "PATCH",
                                    .rest = "",
                                    .body = json_pack("{s:s}", "folder", folder),
                                    .needs_revision = true};
    return send_command(self, id, command, NULL, err);
}

static enum ica_status remove_collection(struct ica_collection_client *self, const char *id,
                                         struct ica_error *err)
{
    return send_command(self, id, (struct command){.method = "DELETE", .rest = ""}, NULL, err);
}

static int state_of(const json_t *job)
{
    int state = ICA_JOB_UNSET;
    (void)ica_choice_find(ica_job_states, ica_member_string(job, "state"), &state);
    return state;
}

/* Show the job's progress, wait a moment, and replace `*job` by its present state. */
static enum ica_status poll_job(struct ica_collection_client *self, json_t **job,
                                const struct ica_monitor *monitor, struct ica_error *err)
{
    const struct timespec pause = {.tv_nsec = POLL_NS};
    char path[ICA_MAX_REMOTE_ADDRESS];
    if (!ica_monitor_step(
            monitor, *ica_member_string(*job, "stage") ? ICA_STAGE_EMBEDDING : ICA_STAGE_FINDING,
            (size_t)json_integer_value(json_object_get(*job, "done")),
            (size_t)json_integer_value(json_object_get(*job, "total")))) {
        return ica_error_set(err, ICA_ECANCELLED, "The operation was cancelled.");
    }
    (void)snprintf(path, sizeof path, "/v1/jobs/%s", ica_member_string(*job, "id"));
    json_decref(*job);
    *job = NULL;
    (void)nanosleep(&pause, NULL);
    return ica_api_client_ask(api_of(self), "GET", path, NULL, 0, job, err);
}

static enum ica_status update(struct ica_collection_client *self, const char *id,
                              enum ica_update_kind kind, const struct ica_monitor *monitor,
                              struct ica_update_report *report, struct ica_error *err)
{
    json_t *job = NULL;
    const struct command command = {
        .method = "POST",
        .rest = "/update",
        .body = json_pack("{s:b}", "forget_missing", kind == ICA_UPDATE_FORGETTING)};
    enum ica_status status = send_command(self, id, command, &job, err);
    while (!status && (state_of(job) == ICA_JOB_WAITING || state_of(job) == ICA_JOB_RUNNING)) {
        status = poll_job(self, &job, monitor, err);
    }
    if (!status && state_of(job) == ICA_JOB_FAILED) {
        status = ica_error_set(err, ICA_EIO, "%s", ica_member_string(job, "message"));
    }
    if (!status) {
        (void)snprintf(report->message, sizeof report->message, "%s",
                       ica_member_string(job, "message"));
    }
    json_decref(job);
    return status;
}

static enum ica_status put_grouping(struct ica_collection_client *self, const char *id,
                                    int64_t *grouping, const char *name, const char *settings,
                                    struct ica_error *err)
{
    char rest[48] = "/groupings";
    json_t *answer = NULL;
    if (*grouping) {
        (void)snprintf(rest, sizeof rest, "/groupings/%lld", (long long)*grouping);
    }
    const struct command command = {
        .method = *grouping ? "PATCH" : "POST",
        .rest = rest,
        .body = json_pack("{s:o, s:s*}", "settings", ica_json_settings(settings), "name", name),
        .needs_revision = *grouping != 0};
    enum ica_status status = send_command(self, id, command, &answer, err);
    *grouping = ica_remote_number(answer, "id");
    json_decref(answer);
    return status;
}

static enum ica_status search(struct ica_collection_client *self, const char *id,
                              const struct ica_collection_query *query,
                              const struct ica_monitor *monitor, struct ica_collection_hits *hits,
                              struct ica_error *err)
{
    (void)monitor;
    return ica_remote_search(api_of(self), id, query, hits, err);
}

static enum ica_status outliers(struct ica_collection_client *self, const char *id,
                                const struct ica_outlier_request *request,
                                struct ica_outlier_hit out[], size_t *n, struct ica_error *err)
{
    char rest[ICA_MAX_REMOTE_ADDRESS / 2];
    json_t *answer = NULL;
    (void)snprintf(rest, sizeof rest, "/outliers?grouping=%lld&threshold=%.6f&limit=%zu",
                   (long long)request->grouping, request->threshold, request->limit);
    enum ica_status status = ica_remote_get(api_of(self), id, rest, &answer, err);
    const json_t *images = json_object_get(answer, "images");
    *n = ica_size_min(json_array_size(images), request->limit);
    for (size_t i = 0; i < *n; i++) {
        const json_t *image = json_array_get(images, i);
        out[i] = (struct ica_outlier_hit){ica_remote_number(image, "id"),
                                          json_number_value(json_object_get(image, "score")),
                                          ica_remote_number(image, "nearest"),
                                          json_number_value(json_object_get(image, "atypicality"))};
    }
    json_decref(answer);
    return status;
}

static enum ica_status share(struct ica_collection_client *self, const char *id,
                             const struct ica_access_keys *keys, const char *key,
                             enum ica_role role, struct ica_error *err)
{
    (void)keys;
    const struct command command = {.method = "POST",
                                    .rest = "/access",
                                    .body = json_pack("{s:s, s:s}", "key", key, "role",
                                                      ica_choice_name(ica_role_names, (int)role))};
    return send_command(self, id, command, NULL, err);
}

/* A decision as in src/http/api/openapi.json. */
static json_t *edit_json(const struct ica_edit *edit)
{
    const char *text = edit->text ? edit->text : "";
    json_t *json = json_pack("{s:s, s:I, s:o, s:o}", "kind",
                             ica_choice_name(ica_decision_kinds, (int)edit->kind), "grouping",
                             (json_int_t)edit->grouping, "images",
                             ica_json_integers(edit->images, edit->n_images), "groups",
                             ica_json_integers(edit->groups, edit->n_groups));
    if (ica_decision_is_about_album(edit->kind)) {
        (void)json_object_del(json, "groups");
        json_t *target =
            json_pack("{s:o*, s:o*}", "album", edit->group > 0 ? json_integer(edit->group) : NULL,
                      "before", edit->before ? json_integer(edit->before) : NULL);
        (void)json_object_update_new(json, target);
    }
    if (edit->continues) {
        (void)json_object_set_new(json, "continues", json_true());
    }
    if (edit->instead) {
        (void)json_object_set_new(json, "instead",
                                  ica_json_integers(edit->instead, edit->n_images));
    }
    if (edit->kind == ICA_DECISION_GATHER && edit->group < 0) {
        (void)json_object_set_new(json, "into",
                                  json_string(edit->group == ICA_NEW_GROUP ? "new" : "none"));
    } else if (edit->theme) {
        (void)json_object_set_new(json, "theme", json_string(edit->theme));
    } else if (ica_decision_has_group(edit->kind)) {
        (void)json_object_set_new(json, "group", json_integer(edit->group));
    }
    if (ica_decision_is_switch(edit->kind)) {
        (void)json_object_set_new(json, "on", json_boolean(*text));
    } else if (*text) {
        (void)json_object_set_new(json, "text", json_string(text));
    }
    return json;
}

static enum ica_status decide(struct ica_collection_client *self, const char *id, int64_t revision,
                              const struct ica_edit *edit, struct ica_error *err)
{
    if ((edit->text && !ica_text_is_utf8(edit->text, strlen(edit->text))) ||
        (edit->theme && !ica_text_is_utf8(edit->theme, strlen(edit->theme)))) {
        return ica_error_set(err, ICA_EINVALID, "The text is not valid UTF-8.");
    }
    const struct command command = {.method = "POST",
                                    .rest = "/decisions",
                                    .body = edit_json(edit),
                                    .needs_revision = true,
                                    .revision = revision};
    return send_command(self, id, command, NULL, err);
}

static enum ica_status undo(struct ica_collection_client *self, const char *id, bool redoes,
                            struct ica_error *err)
{
    const struct command command = {
        .method = "POST", .rest = redoes ? "/redo" : "/undo", .needs_revision = true};
    return send_command(self, id, command, NULL, err);
}

static enum ica_status bursts(struct ica_collection_client *self, const char *id,
                              const struct ica_monitor *monitor, struct ica_bursts *out,
                              struct ica_error *err)
{
    (void)monitor;
    return ica_remote_bursts(((struct remote_client *)self)->api, id, out, err);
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
    .edit = decide,
    .undo = undo,
    .destroy = destroy,
};

enum ica_status ica_remote_client_open(struct ica_collection_client **out,
                                       struct ica_api_client *api, struct ica_error *err)
{
    struct remote_client *client = calloc(1, sizeof *client);
    *out = client ? &client->base : NULL;
    if (!client) {
        return ica_error_nomem(err, "the collections");
    }
    *client = (struct remote_client){.base.ops = &ops, .api = api};
    return ICA_OK;
}

enum ica_status ica_remote_rotate_key(struct ica_api_client *client, const char *key, char *secret,
                                      size_t size, struct ica_error *err)
{
    json_t *body = json_pack("{s:s}", "key", key);
    json_t *answer = NULL;
    enum ica_status status =
        ica_api_client_ask(client, "POST", "/v1/keys/rotate", body, 0, &answer, err);
    (void)snprintf(secret, size, "%s", ica_member_string(answer, "secret"));
    json_decref(body);
    json_decref(answer);
    return status || *secret
               ? status
               : ica_error_set(err, ICA_EIO, "%.200s returned no secret for the API key.",
                               ica_api_client_url(client));
}
