/* SPDX-License-Identifier: Apache-2.0 */
/* POST /v1/cluster, POST /cluster-images and POST /v1/embed. All answer with a document; the first
 * also as a stream of events, if the client accepts that. */
#include <string.h>

#include "http/access/caller.h"
#include "http/events/event_stream.h"
#include "http/routes/handlers.h"
#include "http/uploads/upload_answer.h"

static void refuse_size(struct ica_http_request *request)
{
    uint64_t limit = request->service->shared->limits.max_request_bytes;
    struct ica_error error = {0};
    ica_error_set(&error, ICA_ETOOLARGE, "The request is larger than the limit of %s.",
                  ica_size_text(limit).text);
    ica_http_refuse(request, MHD_HTTP_CONTENT_TOO_LARGE, limit, error.text);
}

/* For a failure of the upload. */
static void refuse_upload(struct ica_http_request *request, const struct ica_error *error)
{
    ica_http_upload_explain(request->upload, error, &request->problem);
    ica_http_upload_close(request->upload);
    request->upload = NULL;
}

/* Empty where there is no such header. */
static struct ica_slice header_value(const struct ica_http_request *request, const char *name)
{
    const char *text = ica_http_header(request, name);
    text = text ? text : "";
    return (struct ica_slice){text, strlen(text)};
}

static bool is_there(void *context)
{
    struct ica_http_request *request = context;
    return ica_http_exchange_is_wanted(&request->exchange);
}

static enum ica_status count_image(void *context, struct ica_error *err)
{
    return ica_http_caller_take_image(context, err);
}

bool ica_http_form_type(struct ica_http_request *request, struct ica_slice *type)
{
    *type = header_value(request, MHD_HTTP_HEADER_CONTENT_TYPE);
    if (!ica_slice_is(ica_header_type(*type), "multipart/form-data")) {
        ica_http_refuse(request, MHD_HTTP_UNSUPPORTED_MEDIA_TYPE, 0,
                        "Send the images as multipart/form-data, in parts named \"files\".");
    } else if (ica_http_announced_bytes(request) >
               request->service->shared->limits.max_request_bytes) {
        refuse_size(request);
    }
    return !request->problem.status;
}

static void begin(struct ica_http_request *request, struct ica_http_form form)
{
    struct ica_slice type;
    if (!ica_http_form_type(request, &type)) {
        return;
    }
    const struct ica_http_client client = {
        .is_there = is_there, .count_image = count_image, .context = request};
    struct ica_error error = {0};
    enum ica_status status =
        ica_http_upload_open(&request->upload, request->service, form, type, client, &error);
    if (status) {
        ica_http_refuse(request, (unsigned)ica_status_http(status), 0, error.text);
    }
}

void ica_http_cluster_begin(struct ica_http_request *request)
{
    request->wants_events =
        ica_header_accepts(header_value(request, MHD_HTTP_HEADER_ACCEPT), ICA_HTTP_EVENT_STREAM);
    begin(request,
          (struct ica_http_form){.has_options = true, .has_events = request->wants_events});
}

void ica_http_cluster_images_begin(struct ica_http_request *request)
{
    begin(request, (struct ica_http_form){0});
}

void ica_http_embed_begin(struct ica_http_request *request)
{
    begin(request, (struct ica_http_form){.has_options = true, .has_vectors = true});
}

/* Take the body as it comes. False if the request is refused. */
static bool read_body(struct ica_http_request *request)
{
    const uint64_t limit = request->service->shared->limits.max_request_bytes;
    const uint8_t *bytes;
    size_t size;
    uint64_t received = 0;
    struct ica_error error = {0};
    enum ica_status status = ica_http_upload_begin(request->upload, &error);
    while (!status && ica_http_exchange_next(&request->exchange, &bytes, &size)) {
        received += size;
        if (received > limit) {
            refuse_size(request); /* the size was not announced */
            return false;
        }
        status = ica_http_upload_feed(request->upload, bytes, size, &error);
    }
    if (!status) {
        status = ica_http_upload_end(request->upload, &error);
    }
    if (status) {
        refuse_upload(request, &error);
    }
    return !status;
}

static ssize_t read_stream(void *stream, char *bytes, size_t max_bytes)
{
    return ica_http_stream_read(stream, bytes, max_bytes);
}

static void close_stream(void *stream)
{
    ica_http_stream_close(stream);
}

/* The reply begins, and is written while it is sent. */
static enum MHD_Result reply_events(struct ica_http_request *request)
{
    struct ica_error error = {0};
    struct ica_http_stream *stream;
    if (ica_http_stream_open(&stream, request->service, request->started_s, ica_http_wake_events,
                             request, &error)) {
        refuse_upload(request, &error);
        return ica_http_reply_problem(request);
    }
    const struct ica_http_event_source source = {
        .read = read_stream, .close = close_stream, .context = stream};
    enum MHD_Result result = ica_http_reply_events(request, source);
    if (result == MHD_YES) {
        struct ica_http_upload *upload = request->upload;
        request->upload = NULL; /* the stream's now */
        ica_http_stream_run(stream, upload);
    }
    return result;
}

static enum MHD_Result reply_document(struct ica_http_request *request)
{
    struct ica_buffer answer = {.max_bytes = ICA_MAX_HTTP_ANSWER_BYTES};
    struct ica_error error = {0};
    enum ica_status status = ica_http_upload_finish(request->upload, NULL, &answer, &error);
    if (status) {
        ica_buffer_clear(&answer);
        refuse_upload(request, &error);
        return ica_http_reply_problem(request);
    }
    ica_http_upload_close(request->upload);
    request->upload = NULL;
    return ica_http_reply_json(request, &answer);
}

enum MHD_Result ica_http_cluster_reply(struct ica_http_request *request)
{
    if (!read_body(request)) {
        return ica_http_reply_problem(request);
    }
    return request->wants_events ? reply_events(request) : reply_document(request);
}
