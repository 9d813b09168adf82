/* SPDX-License-Identifier: Apache-2.0 */
/* The HTTP server: the API on one port, the web client with the same API on another. The addresses
 * are in routes.c.
 *
 * GET /health says "ok" from the start. After a request in which the model failed it is answered
 * with status 503, until a request succeeds. */
#ifndef ICA_HTTP_SERVER_SERVER_H
#define ICA_HTTP_SERVER_SERVER_H

#include <stdint.h>

#include "base/error.h"
#include "http/server/config.h"

struct ica_http_server;

/* Start to serve, on threads of the server's own. Borrows the engine's ports and `json`.
 * ICA_EINVALID (a value out of range, no such address), ICA_EBUSY (a port is in use), ICA_EDENIED,
 * ICA_EIO, ICA_ENOMEM. */
enum ica_status ica_http_server_open(struct ica_http_server **out,
                                     const struct ica_http_config *config,
                                     const struct ica_engine *engine, const struct ica_report *json,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* The ports actually bound. */
uint16_t ica_http_server_port(const struct ica_http_server *server);
uint16_t ica_http_server_web_port(const struct ica_http_server *server);

/* Let new requests use `backend` and `engine`; those in progress keep theirs. `*number` gets the
 * backend's number; the one that the server was opened with has 0. From one thread. ICA_ENOMEM. */
enum ica_status ica_http_server_switch(struct ica_http_server *server,
                                       const struct ica_http_backend *backend,
                                       const struct ica_engine *engine, unsigned *number,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* False once the backend of that number is replaced and no request uses it: it may be closed. */
bool ica_http_server_is_using(struct ica_http_server *server, unsigned number);

/* Apply new limits from `config`: images and bytes per request, concurrent requests, and the rate
 * per address. Other members are ignored. Fails with ICA_EINVALID if a value is out of range. */
enum ica_status ica_http_server_limit(struct ica_http_server *server,
                                      const struct ica_http_config *config,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Reload the API keys, and end the event streams of callers who lost access. On failure the old
 * keys remain. Call from one thread only. */
enum ica_status ica_http_server_refresh_keys(struct ica_http_server *server,
                                             struct ica_error *err) ICA_MUST_CHECK;

/* Reload the TLS certificate. On failure the old one remains. Call from one thread only. */
enum ica_status ica_http_server_refresh_certificate(struct ica_http_server *server,
                                                    struct ica_error *err) ICA_MUST_CHECK;

/* Keep serving, but make GET /readyz report "not ready". */
void ica_http_server_announce_end(struct ica_http_server *server);

/* Take no new connections, close idle ones, and begin nothing new; requests in progress go on. */
void ica_http_server_drain(struct ica_http_server *server);

/* Whether no request is in progress. */
bool ica_http_server_is_done(const struct ica_http_server *server);

/* Cancel the requests in progress, let them send their errors, and release everything. */
void ica_http_server_close(struct ica_http_server *server);

#endif
