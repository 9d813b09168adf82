/* SPDX-License-Identifier: Apache-2.0 */
/* Browsers that have shown a key. They are known by a token of their own, so that the key itself is
 * not sent again and again. Sessions end after a month, with the server, and with their key's
 * secret. Thread-safe. */
#ifndef ICA_HTTP_ACCESS_SESSIONS_H
#define ICA_HTTP_ACCESS_SESSIONS_H

#include <stdbool.h>

#include "base/error.h"
#include "base/random_id.h"
#include "base/sha256.h"
#include "ports/clock.h"

#define ICA_HTTP_SESSION_SIZE (2 * ICA_RANDOM_ID_SIZE - 1) /* 32 hexadecimal digits and the end */
#define ICA_HTTP_SESSION_S    (30 * 86400)

struct ica_http_sessions;

/* Borrows the clock. ICA_ENOMEM. */
enum ica_status ica_http_sessions_open(struct ica_http_sessions **out, struct ica_clock *clock,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Begin one for the key whose secret has that hash. When there are too many, the oldest ends. */
void ica_http_sessions_begin(struct ica_http_sessions *sessions, const char *key,
                             char token[ICA_HTTP_SESSION_SIZE]);

/* The hash of the key's secret; false if there is no such session. */
bool ica_http_sessions_find(struct ica_http_sessions *sessions, const char *token,
                            char key[ICA_SHA256_TEXT_SIZE]);

void ica_http_sessions_end(struct ica_http_sessions *sessions, const char *token);

void ica_http_sessions_close(struct ica_http_sessions *sessions);

#endif
