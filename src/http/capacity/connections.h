/* SPDX-License-Identifier: Apache-2.0 */
/* Who is connected, to both ports together. An idle connection costs little more than its
 * descriptor, so there may be thousands. When places get few, those that were idle for longest are
 * closed; the last places are for connections that ask whether the server is well. */
#ifndef ICA_HTTP_CAPACITY_CONNECTIONS_H
#define ICA_HTTP_CAPACITY_CONNECTIONS_H

#include <microhttpd.h>
#include <stdbool.h>
#include <stddef.h>
#include <sys/socket.h>

#include "base/error.h"
#include "http/server/upkeep.h"

struct ica_http_connections;

/* Let the process have as many open files as it may, and take most of them for connections. Borrows
 * the upkeep. ICA_ENOMEM. */
enum ica_status ica_http_connections_open(struct ica_http_connections **out,
                                          struct ica_http_upkeep *upkeep,
                                          struct ica_error *err) ICA_MUST_CHECK;

/* How many there may be. */
size_t ica_http_connections_max(const struct ica_http_connections *connections);

/* MHD_AcceptPolicyCallback; the context are the connections. */
enum MHD_Result ica_http_on_accept(void *context, const struct sockaddr *address, socklen_t size);

/* MHD_NotifyConnectionCallback; likewise. */
void ica_http_on_connection(void *context, struct MHD_Connection *connection, void **socket_context,
                            enum MHD_ConnectionNotificationCode code);

/* A request began, which keeps its connection from being closed. False if so many are at work that
 * only what cannot wait is to be answered. */
bool ica_http_connections_begin(struct ica_http_connections *connections,
                                struct MHD_Connection *connection);

/* The request is over. */
void ica_http_connections_end(struct ica_http_connections *connections,
                              struct MHD_Connection *connection);

/* Close those that are idle now, and the others as soon as they are. */
void ica_http_connections_drain(struct ica_http_connections *connections);

/* No daemon may use them any more. */
void ica_http_connections_close(struct ica_http_connections *connections);

#endif
