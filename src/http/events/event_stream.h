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

/* Open the stream for a request that arrived at `began_s`. Fails with ICA_ENOMEM. */
enum ica_status ica_http_stream_open(struct ica_http_stream **out, struct ica_http_service *service,
                                     double began_s, ica_http_stream_wake *wake, void *context,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Finish the run of the fully received `upload`, writing its events. Takes ownership of the upload
 * and closes it as soon as the run ends. */
void ica_http_stream_run(struct ica_http_stream *stream, struct ica_http_upload *upload);

/* Copy up to `max_bytes` of pending output to `bytes`. Returns the count or an ICA_HTTP_STREAM_
 * value. Never blocks; meant for a different thread than ica_http_stream_run(). */
ssize_t ica_http_stream_read(struct ica_http_stream *stream, char *bytes, size_t max_bytes);

/* Call once both the writing and the reading thread are done. */
void ica_http_stream_close(struct ica_http_stream *stream);

#endif
