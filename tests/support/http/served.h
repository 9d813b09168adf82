/* SPDX-License-Identifier: Apache-2.0 */
/* The real HTTP server for tests, with an engine made for them: a slow answer, a model that fails.
 */
#ifndef ICA_TESTS_SUPPORT_HTTP_SERVED_H
#define ICA_TESTS_SUPPORT_HTTP_SERVED_H

#include "http/server/server.h"

#define SERVED_IDLE_TIMEOUT_S 1
#define SERVED_SLOW_MS        1500 /* longer than the idle timeout */
#define SERVED_MAX_REPLY      16384
#define SERVED_MAX_HEADER     600

/* The content of a file is one letter, which says what becomes of it. */
enum { SERVED_GOOD = 'g', SERVED_MODEL_FAILS = 'f', SERVED_NO_IMAGE = 'n' };

/* What the server is opened with. */
extern struct ica_engine served_engine;
extern const struct ica_report served_report;
struct ica_http_config served_config(void);

/* Open a server with these addresses, NULL for those of the API. A failure fails the test. */
struct ica_http_server *served_open(const struct ica_http_route *routes);

/* Likewise, with a served_config() that was changed. */
struct ica_http_server *served_open_with(const struct ica_http_config *config);

void served_close(struct ica_http_server *server);

/* A connection to it. */
int served_dial(const struct ica_http_server *server);

/* Send a request on a connection of its own and read until the server closes it. */
void served_ask(const struct ica_http_server *server, const char *request,
                char reply[SERVED_MAX_REPLY]);

/* Ask with a method, an address, further headers, each with its line end, and a body, or "". The
 * status of the reply; `reply` has all of it. */
int served_request(const struct ica_http_server *server, const char *method, const char *path,
                   const char *headers, const char *body, char reply[SERVED_MAX_REPLY]);

/* The value of a header of the reply; "" if there is none. */
void served_header(const char *reply, const char *name, char value[SERVED_MAX_HEADER]);

/* The reply has this status, and `content` somewhere. */
void served_assert_reply(const char *reply, const char *status, const char *content);

#endif
