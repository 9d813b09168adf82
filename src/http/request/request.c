/* SPDX-License-Identifier: Apache-2.0 */
#include "http/request/request.h"

#include <stdio.h>
#include <string.h>

static const char known_characters[] =
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.";

void ica_http_request_identify(struct MHD_Connection *connection, struct ica_trace *trace,
                               char id[ICA_HTTP_REQUEST_ID_SIZE])
{
    const char *given = MHD_lookup_connection_value(connection, MHD_HEADER_KIND, "X-Request-Id");
    size_t length = given ? strspn(given, known_characters) : 0;
    bool is_good = length > 0 && !given[length] && length < ICA_HTTP_REQUEST_ID_SIZE;
    ica_trace_begin(trace, MHD_lookup_connection_value(connection, MHD_HEADER_KIND, "traceparent"));
    trace->request_id = id;
    (void)snprintf(id, ICA_HTTP_REQUEST_ID_SIZE, "%s",
                   is_good               ? given
                   : trace->parent_id[0] ? trace->trace_id
                                         : trace->span_id);
}

static bool is_still_wanted(void *context, const char *stage, size_t done, size_t total)
{
    struct ica_http_request *request = context;
    (void)stage;
    (void)done;
    (void)total;
    return !atomic_load(&request->service->shared->closing) &&
           ica_http_exchange_is_wanted(&request->exchange);
}

struct ica_monitor ica_http_client_monitor(struct ica_http_request *request)
{
    return (struct ica_monitor){.step = is_still_wanted, .context = request};
}
