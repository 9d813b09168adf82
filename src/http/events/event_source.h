/* SPDX-License-Identifier: Apache-2.0 */
/* Replies that stream server-sent events (HTML, section 9.2). */
#ifndef ICA_HTTP_EVENTS_EVENT_SOURCE_H
#define ICA_HTTP_EVENTS_EVENT_SOURCE_H

#include <microhttpd.h>
#include <stddef.h>
#include <sys/types.h>

#include "base/buffer.h"
#include "http/request/request.h"

/* Proxies and browsers drop connections that stay silent for long. */
#define ICA_HTTP_SILENCE_S    10 /* idle time before a keep-alive comment */
#define ICA_HTTP_SIGN_OF_LIFE ": keep-alive\n\n"
#define ICA_HTTP_EVENT_STREAM "text/event-stream"

/* What an event source's `read` returns instead of a number of bytes. */
enum {
    ICA_HTTP_STREAM_QUIET = 0, /* nothing for now */
    ICA_HTTP_STREAM_OVER = -1,
    ICA_HTTP_STREAM_BROKEN = -2, /* the rest cannot be sent */
};

/* Begin the reply. The request owns and closes the source. MHD_NO if out of memory. */
enum MHD_Result ica_http_reply_events(struct ica_http_request *request,
                                      struct ica_http_event_source source);

/* Signal that the source of `request` has new data. Thread-safe while the source is open. */
void ica_http_wake_events(void *request);

/* Move up to `max_bytes` from the front of `events` to `bytes`. Returns the count. */
size_t ica_http_take_events(struct ica_buffer *events, char *bytes, size_t max_bytes);

#endif
