/* SPDX-License-Identifier: Apache-2.0 */
/* Streams server-sent events as a libmicrohttpd response. */
#include "http/events/event_source.h"

#include <string.h>

#include "http/replies/reply.h"

#define BLOCK_BYTES ((size_t)32 << 10)

/* MHD_ContentReaderCallback */
static ssize_t read_events(void *context, uint64_t position, char *bytes, size_t max_bytes)
{
    (void)position;
    struct ica_http_request *request = context;
    ssize_t n;
    do {
        n = request->events.read(request->events.context, bytes, max_bytes);
    } while (n == ICA_HTTP_STREAM_QUIET && !ica_http_exchange_pause(&request->exchange));
    request->reply_bytes += n > 0 ? (size_t)n : 0;
    return n == ICA_HTTP_STREAM_OVER     ? (ssize_t)MHD_CONTENT_READER_END_OF_STREAM
           : n == ICA_HTTP_STREAM_BROKEN ? (ssize_t)MHD_CONTENT_READER_END_WITH_ERROR
                                         : n;
}

enum MHD_Result ica_http_reply_events(struct ica_http_request *request,
                                      struct ica_http_event_source source)
{
    request->events = source;
    struct MHD_Response *response = MHD_create_response_from_callback(MHD_SIZE_UNKNOWN, BLOCK_BYTES,
                                                                      read_events, request, NULL);
    if (response) {
        (void)MHD_add_response_header(response, MHD_HTTP_HEADER_CONTENT_TYPE,
                                      ICA_HTTP_EVENT_STREAM);
        (void)MHD_add_response_header(response, MHD_HTTP_HEADER_CACHE_CONTROL, "no-store");
        /* A buffering proxy would hold the events back. */
        (void)MHD_add_response_header(response, "X-Accel-Buffering", "no");
    }
    return ica_http_reply(request, MHD_HTTP_OK, response);
}

void ica_http_wake_events(void *request)
{
    ica_http_exchange_wake(&((struct ica_http_request *)request)->exchange);
}

size_t ica_http_take_events(struct ica_buffer *events, char *bytes, size_t max_bytes)
{
    size_t n = events->size < max_bytes ? events->size : max_bytes;
    if (n) {
        memcpy(bytes, events->data, n);
        memmove(events->data, events->data + n, events->size - n);
        events->size -= n;
    }
    return n;
}
