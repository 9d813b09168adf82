/* SPDX-License-Identifier: Apache-2.0 */
/* The server answers with groups as they are decided. They are given on as assignments, under which
 * the decisions, applied once more, change nothing. */
#include "adapters/network/remote_collections/remote_collections.h"

#include <stdio.h>
#include <stdlib.h>

#include "adapters/network/remote_collections/remote_store.h"
#include "base/memory.h"
#include "support/json/settings_json.h"

/* ---- Collections ----------------------------------------------------------------------------- */

static struct ica_grant read_grant(const json_t *json)
{
    int role = ICA_ROLE_NONE;
    (void)ica_choice_find(ica_role_names, ica_remote_text(json, "role"), &role);
    struct ica_grant grant = {.role = (enum ica_role)role};
    (void)snprintf(grant.key, sizeof grant.key, "%s", ica_remote_text(json, "id"));
    (void)snprintf(grant.name, sizeof grant.name, "%s", ica_remote_text(json, "name"));
    return grant;
}

/* Only the list of all collections has their grants. */
static void read_access(const json_t *json, struct ica_collection *out)
{
    const struct ica_grant owner = read_grant(json_object_get(json, "owner"));
    const json_t *shared = json_object_get(json, "shared_with");
    memcpy(out->owner, owner.key, sizeof out->owner);
    memcpy(out->owner_name, owner.name, sizeof out->owner_name);
    out->grants.n = ica_size_min(json_array_size(shared), ICA_MAX_GRANTS);
    for (size_t i = 0; i < out->grants.n; i++) {
        out->grants.items[i] = read_grant(json_array_get(shared, i));
    }
}

static enum ica_status visit_one(const json_t *json, ica_visit_collection *visit, void *context,
                                 struct ica_error *err)
{
    int64_t revision = ica_remote_number(json, "revision");
    struct ica_collection collection = {
        .n_images = (size_t)ica_remote_number(json, "images"),
        .next_image = 1,
        .next_group = INT64_MAX / 2, /* the server numbers new ones itself */
        .revision = revision,
        .images_revision = revision,
        .groupings_revision = revision,
        .decisions_revision = revision,
    };
    (void)snprintf(collection.id, sizeof collection.id, "%s", ica_remote_text(json, "id"));
    (void)snprintf(collection.name, sizeof collection.name, "%s", ica_remote_text(json, "name"));
    (void)snprintf(collection.folder, sizeof collection.folder, "%s",
                   ica_remote_text(json, "folder"));
    read_access(json, &collection);
    return visit(context, &collection, err);
}

static enum ica_status list(struct ica_collection_store *self, const char *id,
                            ica_visit_collection *visit, void *context, struct ica_error *err)
{
    json_t *answer = NULL;
    enum ica_status status =
        id ? ica_remote_get(self, id, "", &answer, err)
           : ica_remote_ask(self, "GET", "/v1/collections", NULL, 0, &answer, err);
    if (!status && id) {
        status = visit_one(answer, visit, context, err);
    }
    const json_t *all = json_object_get(answer, "collections");
    for (size_t i = 0; i < json_array_size(all) && !status; i++) {
        status = visit_one(json_array_get(all, i), visit, context, err);
    }
    json_decref(answer);
    return status;
}

static enum ica_status create(struct ica_collection_store *self,
                              const struct ica_collection *collection,
                              const struct ica_grouping *grouping, struct ica_error *err)
{
    struct ica_remote_store *store = (struct ica_remote_store *)self;
    json_t *answer = NULL;
    json_t *body = json_pack("{s:s, s:o, s:s*}", "name", collection->name, "settings",
                             ica_json_settings(grouping->settings), "folder",
                             *collection->folder ? collection->folder : NULL);
    enum ica_status status = ica_remote_ask(self, "POST", "/v1/collections", body, 0, &answer, err);
    if (!status) {
        ica_api_client_rename(store->client, collection->id, ica_remote_text(answer, "id"));
    }
    json_decref(body);
    json_decref(answer);
    return status;
}

static enum ica_status remove_collection(struct ica_collection_store *self, const char *id,
                                         struct ica_error *err)
{
    char path[ICA_MAX_REMOTE_ADDRESS];
    (void)snprintf(path, sizeof path, "/v1/collections/%s", id);
    return ica_remote_ask(self, "DELETE", path, NULL, 0, NULL, err);
}

/* ---- Images ---------------------------------------------------------------------------------- */

struct image_visit {
    ica_visit_image *visit;
    void *context;
};

static enum ica_status visit_image(void *context, const json_t *json, struct ica_error *err)
{
    const struct image_visit *visit = context;
    const json_t *problem = json_object_get(json, "problem");
    struct ica_collection_image image = {
        .number = ica_remote_number(json, "id"),
        .path = ica_remote_text(json, "name"),
        .size_bytes = (uint64_t)ica_remote_number(json, "size"),
        .problem = json_string_value(problem),
        .is_embedded = json_is_null(problem),
        .info = {.format = "",
                 .width = (uint32_t)ica_remote_number(json, "width"),
                 .height = (uint32_t)ica_remote_number(json, "height"),
                 .orientation = ICA_ORIENTATION_UPRIGHT},
        .tags = "",
    };
    (void)snprintf(image.sha256, sizeof image.sha256, "%s", ica_remote_text(json, "sha256"));
    return visit->visit(visit->context, &image, err);
}

static enum ica_status images(struct ica_collection_store *self, const char *id,
                              const struct ica_model *model, ica_visit_image *visit, void *context,
                              struct ica_error *err)
{
    struct image_visit each = {.visit = visit, .context = context};
    (void)model;
    return ica_remote_visit_pages(self, id, "/images?limit=" ICA_REMOTE_PAGE, "images", visit_image,
                                  &each, err);
}

static enum ica_status preview(struct ica_collection_store *self, const char *id, int64_t image,
                               struct ica_buffer *out, struct ica_error *err)
{
    char path[ICA_MAX_REMOTE_ADDRESS];
    (void)snprintf(path, sizeof path, "/v1/collections/%s/images/%lld/preview", id,
                   (long long)image);
    return ica_api_client_fetch(((struct ica_remote_store *)self)->client, path, out, err);
}

static enum ica_status features(struct ica_collection_store *self, const char *id,
                                const struct ica_model *model, const int64_t which[], size_t n,
                                ica_visit_features *visit, void *context, struct ica_error *err)
{
    (void)id;
    (void)model;
    (void)which;
    (void)n;
    (void)visit;
    (void)context;
    return ica_remote_refuse(self, err);
}

static enum ica_status map(struct ica_collection_store *self, const char *id,
                           ica_visit_map_place *visit, void *context, struct ica_error *err)
{
    (void)id;
    (void)visit;
    (void)context;
    return ica_remote_refuse(self, err);
}

static enum ica_status size(struct ica_collection_store *self, uint64_t *bytes,
                            struct ica_error *err)
{
    *bytes = 0;
    return ica_remote_refuse(self, err);
}

/* ---- Decisions ------------------------------------------------------------------------------- */

static enum ica_status visit_decision(const json_t *json, ica_visit_decision *visit, void *context,
                                      struct ica_error *err)
{
    const json_t *list = json_object_get(json, "images");
    size_t n = json_array_size(list);
    int64_t *numbers = ica_array_new(n, sizeof *numbers);
    if (!numbers) {
        return ica_error_nomem(err, "a decision");
    }
    for (size_t i = 0; i < n; i++) {
        numbers[i] = json_integer_value(json_array_get(list, i));
    }
    int kind = ICA_DECISION_UNSET;
    (void)ica_choice_find(ica_decision_kinds, ica_remote_text(json, "kind"), &kind);
    const struct ica_decision decision = {
        .number = ica_remote_number(json, "id"),
        .kind = (enum ica_decision_kind)kind,
        .is_undone = json_is_true(json_object_get(json, "undone")),
        .group = ica_remote_number(json, "group"),
        .last_image = INT64_MAX,
        .images = numbers,
        .n_images = n,
        .text = ica_remote_text(json, "text"),
    };
    enum ica_status status = visit(context, &decision, err);
    free(numbers);
    return status;
}

static enum ica_status decisions(struct ica_collection_store *self, const char *id,
                                 ica_visit_decision *visit, void *context, struct ica_error *err)
{
    json_t *answer = NULL;
    enum ica_status status = ica_remote_get(self, id, "/decisions", &answer, err);
    const json_t *all = json_object_get(answer, "decisions");
    for (size_t i = 0; i < json_array_size(all) && !status; i++) {
        status = visit_decision(json_array_get(all, i), visit, context, err);
    }
    json_decref(answer);
    return status;
}

static enum ica_status uses(struct ica_collection_store *self, const char *sha256, bool *used,
                            struct ica_error *err)
{
    (void)self;
    (void)sha256;
    (void)err;
    *used = true;
    return ICA_OK;
}

/* ---- Opening --------------------------------------------------------------------------------- */

static void destroy(struct ica_collection_store *self)
{
    free(self);
}

static const struct ica_collection_store_ops ops = {
    .list = list,
    .create = create,
    .remove = remove_collection,
    .images = images,
    .features = features,
    .preview = preview,
    .groupings = ica_remote_groupings,
    .map = map,
    .decisions = decisions,
    .change = ica_remote_change,
    .uses = uses,
    .size = size,
    .destroy = destroy,
};

enum ica_status ica_remote_collection_store_open(struct ica_collection_store **out,
                                                 struct ica_api_client *client,
                                                 struct ica_error *err)
{
    struct ica_remote_store *store = calloc(1, sizeof *store);
    *out = store ? &store->base : NULL;
    if (!store) {
        return ica_error_nomem(err, "the collections");
    }
    store->base = (struct ica_collection_store){.ops = &ops, .path = ica_api_client_url(client)};
    store->client = client;
    return ICA_OK;
}
