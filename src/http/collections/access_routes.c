/* SPDX-License-Identifier: Apache-2.0 */
/* /v1/collections/{id}/access: who owns a collection, and with whom it is shared. */
#include <string.h>

#include "application/access/access.h"
#include "http/access/caller.h"
#include "http/access/keyring.h"
#include "http/collections/collection_request.h"
#include "http/replies/json_reply.h"
#include "http/request/body_members.h"
#include "http/routes/handlers.h"

/* A revoked key has no name. */
static json_t *key_json(const struct ica_http_request *request, const char *id, enum ica_role role)
{
    struct ica_access_key key;
    bool is_known = ica_http_keyring_find_id(request->service->keyring, id, &key);
    return json_pack("{s:s, s:s?, s:s}", "id", id, "name", is_known ? key.name : NULL, "role",
                     ica_choice_name(ica_role_names, (int)role));
}

json_t *ica_http_add_access(const struct ica_http_request *request,
                            const struct ica_collection *collection, json_t *json)
{
    enum ica_role role = ica_http_caller_role(request->service, &request->caller, collection);
    json_t *shared = json_array();
    for (size_t i = 0; i < collection->grants.n; i++) {
        const struct ica_grant *grant = &collection->grants.items[i];
        if (role == ICA_ROLE_OWNER || strcmp(grant->key, request->caller.key) == 0) {
            ica_json_add(&shared, key_json(request, grant->key, grant->role));
        }
    }
    json_t *owner =
        *collection->owner ? key_json(request, collection->owner, ICA_ROLE_OWNER) : json_null();
    ica_json_merge_into(&json, json_pack("{s:s, s:o, s:o}", "role",
                                         ica_choice_name(ica_role_names, (int)role), "owner", owner,
                                         "shared_with", shared));
    return json;
}

static enum MHD_Result reply_access(struct ica_http_request *request, const char *id)
{
    struct ica_collection collection;
    struct ica_error error = {0};
    return ica_collection_read(ica_http_stores(request)->store, id, &collection, &error)
               ? ica_http_reply_collection_failure(request, &error)
               : ica_http_reply_value(request,
                                      ica_http_add_access(request, &collection, json_object()));
}

enum MHD_Result ica_http_access_reply(struct ica_http_request *request)
{
    const char *id = ica_http_path_part(&request->parts, "id");
    return ica_http_knows_collection(request, id) ? reply_access(request, id)
                                                  : ica_http_reply_problem(request);
}

/* With --share-collections everybody may use a collection without an owner, but not take it away
 * from the others. */
static bool may_share(struct ica_http_request *request, const char *id)
{
    struct ica_collection collection;
    if (ica_http_knows_collection(request, id) && request->caller.rights != ICA_RIGHTS_ADMIN &&
        (ica_collection_read(ica_http_stores(request)->store, id, &collection, NULL) ||
         !*collection.owner)) {
        ica_http_refuse(request, MHD_HTTP_FORBIDDEN, 0,
                        "This collection has no owner, so sharing it requires admin rights.");
    }
    return !request->problem.status;
}

enum MHD_Result ica_http_access_change_reply(struct ica_http_request *request)
{
    const char *id = ica_http_path_part(&request->parts, "id");
    char key[ICA_MAX_ACCESS_KEY_NAME] = "";
    int role = ICA_ROLE_NONE;
    struct ica_access_keys keys = {0};
    struct ica_error error = {0};
    struct ica_http_members members = ica_http_members_of(request);
    ica_http_members_require(&members, "key");
    ica_http_members_require(&members, "role");
    (void)ica_http_member_text(&members, "key", key, sizeof key);
    (void)ica_http_member_word(&members, "role", ica_role_names, &role);
    if (!ica_http_members_end(&members) || !may_share(request, id)) {
        return ica_http_reply_problem(request);
    }
    enum ica_status status = ica_http_keyring_copy(request->service->keyring, &keys, &error);
    if (!status) {
        status = ica_access_share(ica_http_stores(request)->store, id, &keys, key,
                                  (enum ica_role)role, &error);
    }
    ica_access_keys_clear(&keys);
    if (status) {
        return ica_http_reply_collection_failure(request, &error);
    }
    ica_http_review_streams(request->service);
    return reply_access(request, id);
}
