/* SPDX-License-Identifier: Apache-2.0 */
/* POST /v1/keys/rotate: a new secret for a key. */
#include <string.h>

#include "application/access/access.h"
#include "base/log.h"
#include "http/access/keyring.h"
#include "http/replies/failure.h"
#include "http/replies/json_reply.h"
#include "http/request/body_members.h"
#include "http/routes/handlers.h"

/* A cookie is not enough: it would turn an expiring session into a permanent secret. */
static bool may_rotate(struct ica_http_request *request, bool is_own)
{
    if (*request->caller.session) {
        ica_http_refuse(request, MHD_HTTP_FORBIDDEN, 0,
                        "This requires an API key, sent as `Authorization: Bearer KEY`; a session "
                        "cookie is not enough.");
    } else if (!is_own && request->caller.rights != ICA_RIGHTS_ADMIN) {
        ica_http_refuse(request, MHD_HTTP_FORBIDDEN, 0,
                        "Rotating another key requires admin rights.");
    }
    return !request->problem.status;
}

static enum ica_status rotate(struct ica_http_service *service, const char *given,
                              struct ica_access_key *key, char secret[ICA_KEY_SECRET_SIZE],
                              struct ica_error *err)
{
    struct ica_access_keys keys = {0};
    enum ica_status status = ica_http_keyring_copy(service->keyring, &keys, err);
    status = status ? status : ica_access_keys_resolve(&keys, given, key, err);
    ica_access_keys_clear(&keys);
    return status ? status : ica_access_rotate_key(service->config.keys, key->id, secret, err);
}

enum MHD_Result ica_http_key_rotate_reply(struct ica_http_request *request)
{
    const struct ica_http_caller *caller = &request->caller;
    char given[ICA_MAX_ACCESS_KEY_NAME] = "";
    char secret[ICA_KEY_SECRET_SIZE];
    struct ica_access_key key;
    struct ica_error error = {0};
    struct ica_http_members members = ica_http_members_of(request);
    ica_http_members_require(&members, "key");
    (void)ica_http_member_text(&members, "key", given, sizeof given);
    bool is_own = strcmp(given, caller->key) == 0 || strcmp(given, caller->name) == 0;
    if (!ica_http_members_end(&members) || !may_rotate(request, is_own)) {
        return ica_http_reply_problem(request);
    }
    if (rotate(request->service, is_own ? caller->key : given, &key, secret, &error)) {
        return ica_http_reply_failure(request, &error);
    }
    /* The new secret is already stored, so return it even if the refresh fails. */
    if (ica_http_keyring_refresh(request->service->keyring, &error)) {
        ica_log(ICA_LOG_WARNING, "http", "%s", error.text);
    }
    ica_http_review_streams(request->service);
    return ica_http_reply_value(
        request, json_pack("{s:s, s:s, s:s}", "id", key.id, "name", key.name, "secret", secret));
}
