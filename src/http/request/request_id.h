/* SPDX-License-Identifier: Apache-2.0 */
/* Request ids, which correlate log lines, replies and traces. */
#ifndef ICA_HTTP_REQUEST_REQUEST_ID_H
#define ICA_HTTP_REQUEST_REQUEST_ID_H

#include <microhttpd.h>

#include "base/trace.h"

#define ICA_HTTP_REQUEST_ID_SIZE 65

/* Begin the request's span, continuing its traceparent (W3C Trace Context) if any. The id is the
 * client's X-Request-Id, or else the client's trace id. A random id is used if there is neither, or
 * if it is too long or has characters other than letters, digits, '-', '_' and '.'. */
void ica_http_request_identify(struct MHD_Connection *connection, struct ica_trace *trace,
                               char id[ICA_HTTP_REQUEST_ID_SIZE]);

#endif
