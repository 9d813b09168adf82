/* SPDX-License-Identifier: Apache-2.0 */
/* Sends requests about a remote server's collections, follows pagination, and parses the JSON
 * responses. A grant gives an API key access to a collection. */
#include "adapters/network/remote_collections/remote_json.h"

#include <stdio.h>
#include <string.h>

#include "base/memory.h"
#include "support/json/json_members.h"

enum ica_status ica_remote_get(struct ica_api_client *api, const char *id, const char *rest,
                               json_t **answer, struct ica_error *err)
{
    char path[ICA_MAX_REMOTE_ADDRESS + 64];
    (void)snprintf(path, sizeof path, "/v1/collections/%s%s", id, rest);
    return ica_api_client_ask(api, "GET", path, NULL, 0, answer, err);
}

int64_t ica_remote_number(const json_t *json, const char *name)
{
    const json_t *value = json_object_get(json, name);
    return json_is_integer(value) ? json_integer_value(value) : -1;
}

enum ica_status ica_remote_visit_pages(struct ica_api_client *api, const char *id, const char *rest,
                                       const char *list_name, ica_visit_remote *visit,
                                       void *context, struct ica_error *err)
{
    char cursor[ICA_MAX_REMOTE_ADDRESS / 2] = "";
    enum ica_status status;
    do {
        char path[ICA_MAX_REMOTE_ADDRESS];
        json_t *answer = NULL;
        (void)snprintf(path, sizeof path, "%s%s%s", rest, *cursor ? "&cursor=" : "", cursor);
        status = ica_remote_get(api, id, path, &answer, err);
        const json_t *elements = json_object_get(answer, list_name);
        for (size_t i = 0; i < json_array_size(elements) && !status; i++) {
            status = visit(context, json_array_get(elements, i), err);
        }
        (void)snprintf(cursor, sizeof cursor, "%s", ica_member_string(answer, "next"));
        json_decref(answer);
    } while (!status && *cursor);
    return status;
}

static struct ica_grant read_grant(const json_t *json)
{
    int role = ICA_ROLE_NONE;
    (void)ica_choice_find(ica_role_names, ica_member_string(json, "role"), &role);
    struct ica_grant grant = {.role = (enum ica_role)role};
    (void)snprintf(grant.key, sizeof grant.key, "%s", ica_member_string(json, "id"));
    (void)snprintf(grant.name, sizeof grant.name, "%s", ica_member_string(json, "name"));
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

void ica_remote_read_collection(const json_t *json, struct ica_collection *out)
{
    *out = (struct ica_collection){.n_images = (size_t)ica_remote_number(json, "images"),
                                   .revision = ica_remote_number(json, "revision")};
    (void)snprintf(out->id, sizeof out->id, "%s", ica_member_string(json, "id"));
    (void)snprintf(out->name, sizeof out->name, "%s", ica_member_string(json, "name"));
    (void)snprintf(out->folder, sizeof out->folder, "%s", ica_member_string(json, "folder"));
    read_access(json, out);
}
