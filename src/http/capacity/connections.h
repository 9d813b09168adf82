/* SPDX-License-Identifier: Apache-2.0 */
/* Tracks the open connections of both ports (API and web client). An idle one costs little more
 * than its descriptor, so there may be thousands. Near the limit, the longest-idle ones are closed.
 * The last slots are reserved for health checks. */
#ifndef ICA_HTTP_CAPACITY_CONNECTIONS_H
#define ICA_HTTP_CAPACITY_CONNECTIONS_H

#include <microhttpd.h>
#include <stddef.h>
#include <sys/socket.h>

#include "base/error.h"
#include "http/server/upkeep.h"

struct ica_http_connections;

/* Raise the open-file limit to its maximum and allot most of it to connections. Borrows `upkeep`.
 * Fails with ICA_ENOMEM. */
enum ica_status ica_http_connections_open(struct ica_http_connections **out,
                                          struct ica_http_upkeep *upkeep,
                                          struct ica_error *err) ICA_MUST_CHECK;

size_t ica_http_connections_max(const struct ica_http_connections *connections);

/* MHD_AcceptPolicyCallback; `context` is the struct ica_http_connections. */
enum MHD_Result ica_http_on_accept(void *context, const struct sockaddr *address, socklen_t size);

/* MHD_NotifyConnectionCallback; `context` is the struct ica_http_connections. */
void ica_http_on_connection(void *context, struct MHD_Connection *connection, void **socket_context,
                            enum MHD_ConnectionNotificationCode code);

/* Mark the connection as busy with a request, which protects it from eviction. False if so many are
 * busy that only urgent requests should be served. */
bool ica_http_connections_begin(struct ica_http_connections *connections,
                                struct MHD_Connection *connection);

/* Mark the connection as idle again. */
void ica_http_connections_end(struct ica_http_connections *connections,
                              struct MHD_Connection *connection);

/* Close idle connections now, and the others as they become idle. */
void ica_http_connections_drain(struct ica_http_connections *connections);

/* Call after all libmicrohttpd daemons have stopped. */
void ica_http_connections_close(struct ica_http_connections *connections);

#endif
