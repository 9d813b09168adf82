/* SPDX-License-Identifier: Apache-2.0 */
/* What a stream of server-sent events (HTML, section 9.2) comes from, and its reply. */
#ifndef ICA_HTTP_EVENTS_EVENT_SOURCE_H
#define ICA_HTTP_EVENTS_EVENT_SOURCE_H

#include <microhttpd.h>
#include <stddef.h>
#include <sys/types.h>

#include "base/buffer.h"

/* Proxies and browsers give up connections that say nothing for long. */
#define ICA_HTTP_SILENCE_S    10 /* after which a sign of life is due */
#define ICA_HTTP_SIGN_OF_LIFE ": keep-alive\n\n"
#define ICA_HTTP_EVENT_STREAM "text/event-stream"

/* What `read` returns instead of a number of bytes. */
enum {
    ICA_HTTP_STREAM_QUIET = 0, /* nothing for now */
    ICA_HTTP_STREAM_OVER = -1,
    ICA_HTTP_STREAM_BROKEN = -2, /* the rest cannot be sent */
};

struct ica_http_event_source {
    /* Put up to `max_bytes` of what there is to send into `bytes`; how many, or one of the above.
     * Called in the port's thread, so it must not wait. */
    ssize_t (*read)(void *context, char *bytes, size_t max_bytes);
    void (*close)(void *context); /* nobody reads any more */
    void *context;
};

struct ica_http_request;

/* Begin the reply. The source is taken, and closed with the request. MHD_NO when memory is short.
 */
enum MHD_Result ica_http_reply_events(struct ica_http_request *request,
                                      struct ica_http_event_source source);

/* The source of `request` has something new. From any thread, as long as the source is open. */
void ica_http_wake_events(void *request);

/* Move up to `max_bytes` from the front of `events` to `bytes`; how many. */
size_t ica_http_take_events(struct ica_buffer *events, char *bytes, size_t max_bytes);

#endif
