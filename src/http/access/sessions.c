/* SPDX-License-Identifier: Apache-2.0 */
/* Log-in sessions of the web page. Only hashes of tokens are stored, so a leaked store cannot be
 * used to log in. */
#include "http/access/sessions.h"

#include <stdio.h>
#include <string.h>

#include "base/log.h"

enum ica_status ica_http_sessions_begin(struct ica_login_store *logins, const char *key,
                                        char token[ICA_HTTP_SESSION_SIZE], struct ica_error *err)
{
    char hash[ICA_SHA256_TEXT_SIZE];
    enum ica_status status = ica_random_secret(token, err);
    ica_sha256_of(token, strlen(token), hash);
    return status ? status : logins->ops->add(logins, hash, key, err);
}

enum ica_status ica_http_sessions_find(struct ica_login_store *logins, const char *token,
                                       char key[ICA_SHA256_TEXT_SIZE])
{
    char hash[ICA_SHA256_TEXT_SIZE];
    struct ica_error error = {0};
    if (ica_secret_is_blank(token)) {
        *key = 0;
        return ICA_OK;
    }
    ica_sha256_of(token, strlen(token), hash);
    enum ica_status status = logins->ops->find(logins, hash, key, &error);
    if (status) {
        ica_log(ICA_LOG_WARNING, "http", "%s", error.text);
    }
    return status;
}

enum ica_status ica_http_sessions_end(struct ica_login_store *logins, const char *token,
                                      struct ica_error *err)
{
    char hash[ICA_SHA256_TEXT_SIZE];
    ica_sha256_of(token, strlen(token), hash);
    return logins->ops->remove(logins, hash, err);
}

void ica_http_sessions_cookie_name(const struct ica_login_store *logins,
                                   char name[ICA_HTTP_COOKIE_NAME_SIZE])
{
    (void)snprintf(name, ICA_HTTP_COOKIE_NAME_SIZE, "image-cluster-ai-%s", logins->realm);
}
