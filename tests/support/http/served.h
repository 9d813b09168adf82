/* SPDX-License-Identifier: Apache-2.0 */
/* The real HTTP server with a test engine that can respond slowly or fail.
 */
#ifndef ICA_TESTS_SUPPORT_HTTP_SERVED_H
#define ICA_TESTS_SUPPORT_HTTP_SERVED_H

#include "http/server/server.h"

#define SERVED_IDLE_TIMEOUT_S 1
#define SERVED_SLOW_MS        1500 /* longer than the idle timeout */
#define SERVED_MAX_REPLY      16384
#define SERVED_MAX_HEADER     600

/* An uploaded file is one letter, which selects the engine's behaviour. */
enum { SERVED_GOOD = 'g', SERVED_MODEL_FAILS = 'f', SERVED_NO_IMAGE = 'n' };

/* The test server's engine and configuration. */
extern struct ica_engine served_engine;
extern const struct ica_report served_report;
struct ica_http_config served_config(void);

/* Open a server with these routes, or the API's if NULL. Fails the test on error. */
struct ica_http_server *served_open(const struct ica_http_route *routes);

/* Like served_open(), with a modified served_config(). */
struct ica_http_server *served_open_with(const struct ica_http_config *config);

void served_close(struct ica_http_server *server);

/* Connect to the server, and return the socket. */
int served_dial(const struct ica_http_server *server);

/* Send a request on a connection of its own and read until the server closes it. */
void served_ask(const struct ica_http_server *server, const char *request,
                char reply[SERVED_MAX_REPLY]);

/* Send a request, and return its status; `reply` gets the whole response. Each extra header
 * includes its line end, and the body may be "". */
int served_request(const struct ica_http_server *server, const char *method, const char *path,
                   const char *headers, const char *body, char reply[SERVED_MAX_REPLY]);

/* The value of a header of the reply; "" if there is none. */
void served_header(const char *reply, const char *name, char value[SERVED_MAX_HEADER]);

/* Assert that the reply has this status and contains `content`. */
void served_assert_reply(const char *reply, const char *status, const char *content);

#endif
