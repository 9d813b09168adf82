/* SPDX-License-Identifier: Apache-2.0 */
/* Cancels long work that nobody waits for. */
#ifndef ICA_HTTP_SERVER_CLIENT_MONITOR_H
#define ICA_HTTP_SERVER_CLIENT_MONITOR_H

#include "base/parallel.h"
#include "http/replies/reply.h"

/* A monitor that asks to stop once the client has left or the server is shutting down. Borrows the
 * request. */
struct ica_monitor ica_http_client_monitor(struct ica_http_request *request);

#endif
