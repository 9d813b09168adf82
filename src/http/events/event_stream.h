/* SPDX-License-Identifier: Apache-2.0 */
/* An answer as a stream of server-sent events: the progress of a run, and then its result or what
 * went wrong. */
#ifndef ICA_HTTP_EVENTS_EVENT_STREAM_H
#define ICA_HTTP_EVENTS_EVENT_STREAM_H

#include <stddef.h>
#include <sys/types.h>

#include "base/error.h"
#include "http/events/event_source.h"
#include "http/events/progress.h"
#include "http/uploads/upload.h"

struct ica_http_stream;

/* Called whenever there is something new to read, from any thread. */
typedef void ica_http_stream_wake(void *context);

/* The answer to a request that came at `began_s`. ICA_ENOMEM. */
enum ica_status ica_http_stream_open(struct ica_http_stream **out, struct ica_http_service *service,
                                     double began_s, ica_http_stream_wake *wake, void *context,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Finish the run of `upload`, whose body is over, and write what it says. The upload is taken, and
 * closed as soon as the run is over. */
void ica_http_stream_run(struct ica_http_stream *stream, struct ica_http_upload *upload);

/* Put up to `max_bytes` of what there is to send into `bytes`; how many, or what a
 * struct ica_http_event_source returns instead. Never waits; for another thread than the one that
 * runs. */
ssize_t ica_http_stream_read(struct ica_http_stream *stream, char *bytes, size_t max_bytes);

/* Neither of the two may use it any more. */
void ica_http_stream_close(struct ica_http_stream *stream);

#endif
