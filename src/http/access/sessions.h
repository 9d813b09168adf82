/* SPDX-License-Identifier: Apache-2.0 */
/* Browser sessions. A token replaces the API key, so that the key is sent only once. A session ends
 * after a month, or when its key's secret becomes invalid. Thread-safe. */
#ifndef ICA_HTTP_ACCESS_SESSIONS_H
#define ICA_HTTP_ACCESS_SESSIONS_H

#include "ports/server_state.h"

#define ICA_HTTP_SESSION_SIZE ICA_RANDOM_SECRET_SIZE

#define ICA_HTTP_COOKIE_NAME_SIZE 40

/* The session cookie is named after the store: cookies ignore ports, and one host may serve two
 * stores. */
void ica_http_sessions_cookie_name(const struct ica_login_store *logins,
                                   char name[ICA_HTTP_COOKIE_NAME_SIZE]);

/* Begin a session. `key` is the hash of the API key's secret. Fails like the store. */
enum ica_status ica_http_sessions_begin(struct ica_login_store *logins, const char *key,
                                        char token[ICA_HTTP_SESSION_SIZE],
                                        struct ica_error *err) ICA_MUST_CHECK;

/* The hash of the key's secret; "" if there is no such session. Fails like the store, and logs it.
 */
enum ica_status ica_http_sessions_find(struct ica_login_store *logins, const char *token,
                                       char key[ICA_SHA256_TEXT_SIZE]) ICA_MUST_CHECK;

enum ica_status ica_http_sessions_end(struct ica_login_store *logins, const char *token,
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
