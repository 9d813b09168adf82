/* SPDX-License-Identifier: Apache-2.0 */
/* Changes of a collection as requests to its server. */
#include <stdio.h>

#include "adapters/network/remote_collections/remote_store.h"
#include "support/json/settings_json.h"

static json_t *numbers_json(const int64_t numbers[], size_t n)
{
    json_t *list = json_array();
    for (size_t i = 0; i < n; i++) {
        (void)json_array_append_new(list, json_integer(numbers[i]));
    }
    return list;
}

/* The decision as a client says it: docs/collections.md. */
static json_t *decision_json(const struct ica_decision *decision)
{
    bool gathers = decision->kind == ICA_DECISION_GATHER;
    bool is_switch = decision->kind == ICA_DECISION_HIDE || decision->kind == ICA_DECISION_PIN;
    json_t *json =
        json_pack("{s:s, s:o}", "kind", ica_choice_name(ica_decision_kinds, (int)decision->kind),
                  "images", numbers_json(decision->images, decision->n_images));
    if (gathers && (decision->group == ICA_NO_CLUSTER || decision->group_size == 0)) {
        (void)json_object_set_new(json, "into",
                                  json_string(decision->group == ICA_NO_CLUSTER ? "none" : "new"));
    } else if (ica_decision_has_group(decision->kind)) {
        (void)json_object_set_new(json, "group", json_integer(decision->group));
    }
    if (is_switch) {
        (void)json_object_set_new(json, "on", json_boolean(*decision->text));
    } else if (*decision->text) {
        (void)json_object_set_new(json, "text", json_string(decision->text));
    }
    return json;
}

static enum ica_status decide(struct ica_collection_store *self, const char *id, int64_t revision,
                              const struct ica_collection_change *change, struct ica_error *err)
{
    const struct ica_decision *decision = &change->decisions[0];
    const char *verb = change->closes_undone ? "decisions" : decision->is_undone ? "undo" : "redo";
    char path[ICA_MAX_REMOTE_ADDRESS];
    json_t *body = change->closes_undone ? decision_json(decision) : NULL;
    (void)snprintf(path, sizeof path, "/v1/collections/%s/%s", id, verb);
    enum ica_status status = ica_remote_ask(self, "POST", path, body, revision, NULL, err);
    json_decref(body);
    return status;
}

/* Whether the collection has the grouping already. */
static enum ica_status has_grouping(struct ica_collection_store *self, const char *id,
                                    int64_t grouping, bool *found, struct ica_error *err)
{
    json_t *answer = NULL;
    enum ica_status status = ica_remote_get(self, id, "", &answer, err);
    const json_t *all = json_object_get(answer, "groupings");
    *found = false;
    for (size_t i = 0; i < json_array_size(all); i++) {
        *found |= ica_remote_number(json_array_get(all, i), "id") == grouping;
    }
    json_decref(answer);
    return status;
}

static enum ica_status put_grouping(struct ica_collection_store *self, const char *id,
                                    int64_t revision, const struct ica_grouping *grouping,
                                    struct ica_error *err)
{
    char path[ICA_MAX_REMOTE_ADDRESS];
    bool found;
    enum ica_status status = has_grouping(self, id, grouping->id, &found, err);
    if (status) {
        return status;
    }
    (void)snprintf(path, sizeof path,
                   found ? "/v1/collections/%s/groupings/%lld" : "/v1/collections/%s/groupings", id,
                   (long long)grouping->id);
    json_t *body = json_pack("{s:o, s:s*}", "settings", ica_json_settings(grouping->settings),
                             "name", *grouping->name ? grouping->name : NULL);
    status = ica_remote_ask(self, found ? "PATCH" : "POST", path, body, revision, NULL, err);
    json_decref(body);
    return status;
}

static enum ica_status take_revision(void *context, const struct ica_collection *collection,
                                     struct ica_error *err)
{
    (void)err;
    *(int64_t *)context = collection->revision;
    return ICA_OK;
}

static enum ica_status grant(struct ica_collection_store *self, const char *id,
                             const struct ica_grant *wanted, struct ica_error *err)
{
    char path[ICA_MAX_REMOTE_ADDRESS];
    (void)snprintf(path, sizeof path, "/v1/collections/%s/access", id);
    json_t *body = json_pack("{s:s, s:s}", "key", wanted->name, "role",
                             ica_choice_name(ica_role_names, (int)wanted->role));
    enum ica_status status = ica_remote_ask(self, "POST", path, body, 0, NULL, err);
    json_decref(body);
    return status;
}

enum ica_status ica_remote_change(struct ica_collection_store *self, const char *id,
                                  int64_t revision, const struct ica_collection_change *wanted,
                                  int64_t *now, struct ica_error *err)
{
    char path[ICA_MAX_REMOTE_ADDRESS];
    enum ica_status status =
        revision ? ICA_OK : self->ops->list(self, id, take_revision, &revision, err);
    (void)snprintf(path, sizeof path, "/v1/collections/%s", id);
    if (!status && (wanted->name || wanted->folder)) {
        json_t *body = json_pack("{s:s*, s:s*}", "name", wanted->name, "folder", wanted->folder);
        status = ica_remote_ask(self, "PATCH", path, body, revision, NULL, err);
        json_decref(body);
    } else if (!status && wanted->grant) {
        status = grant(self, id, wanted->grant, err);
    } else if (!status && wanted->n_decisions > 0) {
        status = decide(self, id, revision, wanted, err);
    } else if (!status && wanted->grouping) {
        status = put_grouping(self, id, revision, wanted->grouping, err);
    } else if (!status) {
        status = ica_remote_refuse(self, err);
    }
    return status || !now ? status : self->ops->list(self, id, take_revision, now, err);
}
