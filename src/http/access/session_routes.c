/* SPDX-License-Identifier: Apache-2.0 */
/* /v1/session: the web page exchanges an API key for a session cookie. */
#include <stdio.h>
#include <string.h>

#include "http/access/caller.h"
#include "http/access/keyring.h"
#include "http/access/sessions.h"
#include "http/replies/failure.h"
#include "http/replies/json_reply.h"
#include "http/request/body_members.h"
#include "http/routes/handlers.h"

#define MAX_KEY_BYTES 64

/* The cookie is marked Secure if the page was served over HTTPS. */
static void set_cookie(struct ica_http_request *request, const char *token, unsigned seconds)
{
    const char *origin = ica_http_header(request, MHD_HTTP_HEADER_ORIGIN);
    const char *certificate = request->service->config.certificate;
    bool is_encrypted = (certificate && *certificate) ||
                        (origin && strncmp(origin, "https://", strlen("https://")) == 0);
    char name[ICA_HTTP_COOKIE_NAME_SIZE];
    ica_http_sessions_cookie_name(request->service->config.state.logins, name);
    (void)snprintf(request->cookie, sizeof request->cookie,
                   "%s=%s; Path=/; Max-Age=%u; HttpOnly; SameSite=Strict%s", name, token, seconds,
                   is_encrypted ? "; Secure" : "");
}

/* Reply with the caller's name and rights. `key` may be NULL. */
static enum MHD_Result reply_caller(struct ica_http_request *request,
                                    const struct ica_access_key *key)
{
    bool is_known = key || request->caller.rights != ICA_RIGHTS_NONE;
    enum ica_rights rights = key ? key->rights : request->caller.rights;
    return ica_http_reply_value(
        request,
        json_pack("{s:b, s:s?, s:s?}", "needs_key", !is_known, "name", key ? key->name : NULL,
                  "rights", is_known ? ica_choice_name(ica_rights_names, (int)rights) : NULL));
}

enum MHD_Result ica_http_session_reply(struct ica_http_request *request)
{
    struct ica_access_key key;
    bool has_key = *request->caller.key &&
                   ica_http_keyring_find_id(request->service->keyring, request->caller.key, &key);
    return reply_caller(request, has_key ? &key : NULL);
}

enum MHD_Result ica_http_session_begin_reply(struct ica_http_request *request)
{
    char secret[MAX_KEY_BYTES] = "";
    char token[ICA_HTTP_SESSION_SIZE];
    struct ica_access_key key;
    struct ica_error error = {0};
    struct ica_http_members members = ica_http_members_of(request);
    ica_http_members_require(&members, "key");
    (void)ica_http_member_text(&members, "key", secret, sizeof secret);
    if (!ica_http_members_end(&members)) {
        return ica_http_reply_problem(request);
    }
    /* Another server may have rotated the key. If the refresh fails, use the cached keys. */
    (void)!ica_http_keyring_refresh(request->service->keyring, NULL);
    if (!ica_http_keyring_find(request->service->keyring, secret, &key)) {
        return ica_http_reply_refusal(request, MHD_HTTP_UNAUTHORIZED, "Invalid API key.");
    }
    if (ica_http_sessions_begin(request->service->config.state.logins, key.sha256, token, &error)) {
        return ica_http_reply_failure(request, &error);
    }
    set_cookie(request, token, ICA_LOGIN_S);
    return reply_caller(request, &key);
}

enum MHD_Result ica_http_session_end_reply(struct ica_http_request *request)
{
    const char *token = ica_http_session_token(request);
    struct ica_error error = {0};
    if (token && ica_http_sessions_end(request->service->config.state.logins, token, &error)) {
        return ica_http_reply_failure(request, &error);
    }
    set_cookie(request, "", 0);
    return ica_http_reply_empty(request, MHD_HTTP_NO_CONTENT);
}
