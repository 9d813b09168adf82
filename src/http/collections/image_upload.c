/* SPDX-License-Identifier: Apache-2.0 */
/* POST /v1/collections/{id}/images: uploads to a collection, stored in batches. */
#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "application/collections/collections.h"
#include "application/jobs/jobs.h"
#include "base/buffer.h"
#include "base/deadline.h"
#include "base/log.h"
#include "base/memory.h"
#include "base/text.h"
#include "http/access/caller.h"
#include "http/collections/collection_json.h"
#include "http/collections/collection_request.h"
#include "http/replies/json_reply.h"
#include "http/routes/handlers.h"
#include "http/uploads/multipart.h"
#include "http/uploads/url_list.h"
#include "ports/sidecar.h"

/* ---- Batches --------------------------------------------------------------------------------- */

#define BATCH_SIZE 64 /* at most this many images are lost if the process is killed */

/* Each file goes to the blob store as soon as it is complete. A whole batch is then added to the
 * collection at once. */
struct batch {
    struct ica_collections *collections;        /* borrowed */
    const char *id;                             /* collection id; borrowed */
    struct ica_uploaded_file files[BATCH_SIZE]; /* names are owned */
    size_t n;
    double begun_s;
    json_t *images; /* numbers of all images added */
    json_t *taken;  /* added images with their names: [{"id": ..., "name": ...}] */
    json_t *errors; /* rejected files: [{"name": ..., "reason": ...}] */
};

#define MAX_WAIT_S  5           /* how long an image waits for its batch to fill */
#define MAX_STALL_S (12 * 3600) /* half the age at which unreferenced files are deleted */

static void free_names(struct batch *batch)
{
    for (size_t i = 0; i < batch->n; i++) {
        free((void *)(uintptr_t)batch->files[i].name);
    }
    batch->n = 0;
}

/* Flush the batch: add its files to the collection. Fails with a store's error. */
static enum ica_status batch_flush(struct batch *batch, struct ica_error *err)
{
    int64_t numbers[BATCH_SIZE];
    struct ica_blob_store *blobs = ica_collections_config(batch->collections)->blobs;
    if (batch->n == 0) {
        return ICA_OK;
    }
    enum ica_status status = blobs->ops->sync(blobs, err);
    if (!status && ica_now_s() - batch->begun_s > MAX_STALL_S) {
        status = ica_error_set(err, ICA_EBUSY, "The upload stalled for hours: send it again.");
    }
    if (!status) {
        status = ica_collections_upload(batch->collections, batch->id, batch->files, batch->n,
                                        numbers, err);
    }
    for (size_t i = 0; i < batch->n && !status; i++) {
        (void)json_array_append_new(batch->images, json_integer(numbers[i]));
        (void)json_array_append_new(
            batch->taken,
            json_pack("{s:I, s:s}", "id", (json_int_t)numbers[i], "name", batch->files[i].name));
    }
    free_names(batch);
    return status;
}

/* Flush the batch if its first file has waited long enough. */
static enum ica_status batch_flush_if_due(struct batch *batch, struct ica_error *err)
{
    bool is_due = batch->n && ica_now_s() - batch->begun_s > MAX_WAIT_S;
    return is_due ? batch_flush(batch, err) : ICA_OK;
}

/* Truncate and sanitise a client's file name; NULL if out of memory. */
static char *clean_name(const char *given)
{
    return ica_text_copy_utf8(given, ica_text_cut(given, ICA_MAX_COLLECTION_PATH / 4));
}

/* Record why a file was rejected. Fails with ICA_ENOMEM. */
static enum ica_status batch_refuse(struct batch *batch, const char *name, const char *reason,
                                    struct ica_error *err)
{
    char *clean = clean_name(name);
    json_t *entry = clean ? json_pack("{s:s, s:s}", "name", clean, "reason", reason) : NULL;
    free(clean);
    return json_array_append_new(batch->errors, entry) ? ica_error_nomem(err, "an image's error")
                                                       : ICA_OK;
}

/* Store the file `content` under the client's `name`, with the XMP sidecar that preceded it. Fails
 * with a store's error or ICA_ENOMEM. */
static enum ica_status batch_add(struct batch *batch, const char *name,
                                 const struct ica_buffer *content,
                                 const struct ica_sent_sidecar *sidecar, struct ica_error *err)
{
    struct ica_blob_store *blobs = ica_collections_config(batch->collections)->blobs;
    char *clean = clean_name(name);
    if (!clean) {
        return ica_error_nomem(err, "an image's name");
    }
    struct ica_uploaded_file *file = &batch->files[batch->n];
    batch->begun_s = batch->n ? batch->begun_s : ica_now_s();
    *file =
        (struct ica_uploaded_file){.name = clean, .size_bytes = content->size, .sidecar = *sidecar};
    enum ica_status status =
        blobs->ops->put(blobs, ica_buffer_text(content), content->size, file->sha256, err);
    if (status) {
        free(clean);
        return status;
    }
    return ++batch->n == BATCH_SIZE ? batch_flush(batch, err) : ICA_OK;
}

static void batch_clear(struct batch *batch)
{
    free_names(batch);
    json_decref(batch->images);
    json_decref(batch->taken);
    json_decref(batch->errors);
}

/* ---- The request ----------------------------------------------------------------------------- */

#define FIELD     "files"
#define URL_FIELD "url"
#define XMP_FIELD "sidecars" /* each sidecar precedes its image */
#define UNNAMED   "image"    /* as in POST /v1/cluster */
#define POLL_MS   50         /* polling interval while waiting for memory */

struct ica_http_image_upload {
    struct ica_http_request *request;
    struct ica_multipart parser;
    struct ica_http_share share; /* share of the image memory budget */
    bool is_file;                /* the current part is a file */
    bool is_url;                 /* the current part is a URL, collected in `name` */
    bool is_sidecar;             /* the current part is an XMP sidecar */
    bool is_too_large;
    size_t n_images; /* files and URLs so far */
    struct ica_buffer name;
    struct ica_buffer content;
    struct ica_sent_sidecar sidecar; /* belongs to the next image */
    struct batch batch;
    struct ica_text_list urls;
};

/* ---- Parts ----------------------------------------------------------------------------------- */

static enum ica_status part_begin(void *context, const struct ica_multipart_part *part,
                                  struct ica_error *err)
{
    struct ica_http_image_upload *upload = context;
    ica_buffer_clear(&upload->name);
    ica_buffer_clear(&upload->content);
    upload->is_too_large = false;
    upload->is_file = ica_slice_is(part->field, FIELD);
    upload->is_url = ica_slice_is(part->field, URL_FIELD);
    upload->is_sidecar = ica_slice_is(part->field, XMP_FIELD);
    size_t max_images = upload->request->service->shared->limits.max_images;
    if ((upload->is_file || upload->is_url) && ++upload->n_images > max_images) {
        return ica_error_set(err, ICA_EINVALID, "Too many images: the limit is %zu in one request.",
                             max_images);
    }
    enum ica_status status = upload->is_file || upload->is_url
                                 ? ica_http_caller_take_image(upload->request, err)
                                 : ICA_OK;
    return status || !(upload->is_file || upload->is_sidecar)
               ? status
               : ica_buffer_append(&upload->name, part->file_name.bytes, part->file_name.size, err);
}

/* The size limit of the current part, in bytes. */
static size_t limit_of(const struct ica_http_image_upload *upload)
{
    size_t limit = upload->request->service->config.max_file_bytes;
    return upload->is_sidecar ? ica_size_min(limit, ICA_MAX_SIDECAR_BYTES) : limit;
}

static enum ica_status part_data(void *context, const uint8_t *bytes, size_t size,
                                 struct ica_error *err)
{
    struct ica_http_image_upload *upload = context;
    if (upload->is_url) {
        return ica_http_url_append(&upload->name, bytes, size, err);
    }
    if (!(upload->is_file || upload->is_sidecar) || upload->is_too_large) {
        return ICA_OK;
    }
    enum ica_status status = ica_buffer_append(&upload->content, bytes, size, err);
    upload->is_too_large = status == ICA_ETOOLARGE || upload->content.size > limit_of(upload);
    return upload->is_too_large ? ICA_OK : status;
}

static enum ica_status note_too_large(struct ica_http_image_upload *upload, const char *given,
                                      struct ica_error *err)
{
    struct ica_error error = {0};
    ica_error_set(&error, ICA_ETOOLARGE, "The file is larger than the limit of %s.",
                  ica_size_text(limit_of(upload)).text);
    return batch_refuse(&upload->batch, given, error.text, err);
}

static enum ica_status store_sidecar(struct ica_http_image_upload *upload, struct ica_error *err)
{
    struct ica_blob_store *blobs = ica_http_stores(upload->request)->blobs;
    const char *name = ica_buffer_text(&upload->name);
    upload->sidecar = (struct ica_sent_sidecar){.naming = ica_sidecar_naming_of(name)};
    return upload->is_too_large
               ? note_too_large(upload, name, err)
               : blobs->ops->put(blobs, ica_buffer_text(&upload->content), upload->content.size,
                                 upload->sidecar.sha256, err);
}

static enum ica_status part_end(void *context, struct ica_error *err)
{
    struct ica_http_image_upload *upload = context;
    if (upload->is_sidecar) {
        return store_sidecar(upload, err);
    }
    if (upload->is_url) {
        return ica_http_urls_add(&upload->urls, &upload->request->service->config, &upload->name,
                                 err);
    }
    if (!upload->is_file || (upload->name.size == 0 && upload->content.size == 0)) {
        return ICA_OK; /* a file input that was left empty */
    }
    const char *name = upload->name.size ? ica_buffer_text(&upload->name) : UNNAMED;
    enum ica_status status =
        upload->is_too_large
            ? note_too_large(upload, name, err)
            : batch_add(&upload->batch, name, &upload->content, &upload->sidecar, err);
    upload->sidecar = (struct ica_sent_sidecar){0};
    return status;
}

static const struct ica_multipart_events parts = {
    .part_begin = part_begin, .part_data = part_data, .part_end = part_end};

/* ---- The body -------------------------------------------------------------------------------- */

/* Report `bytes` as held, and wait until the budget allows more. False if the client is gone. */
static bool wait_for_memory(void *context, size_t bytes)
{
    struct ica_http_image_upload *upload = context;
    const struct timespec pause = {.tv_nsec = POLL_MS * 1000000L};
    struct ica_http_service *service = upload->request->service;
    while (!ica_http_memory_budget_note(&service->shared->budget, &upload->share, bytes, true)) {
        if (atomic_load(&service->shared->closing) ||
            !ica_http_exchange_is_wanted(&upload->request->exchange)) {
            return false;
        }
        (void)nanosleep(&pause, NULL);
    }
    return true;
}

/* The URL's query string may contain a secret, so it is not stored. */
static enum ica_status on_fetched(void *context, const char *url, struct ica_buffer *content,
                                  const struct ica_error *failure, struct ica_error *err)
{
    struct ica_http_image_upload *upload = context;
    char name[ICA_MAX_URL + 1];
    (void)snprintf(name, sizeof name, "%.*s", (int)strcspn(url, "?#"), url);
    if (failure->status == ICA_ETOOLARGE) {
        return note_too_large(upload, name, err);
    }
    if (failure->status) {
        return batch_refuse(&upload->batch, name, failure->text, err);
    }
    ica_buffer_move(&upload->content, content);
    enum ica_status status =
        batch_add(&upload->batch, name, &upload->content, &upload->sidecar, err);
    return status ? status : batch_flush_if_due(&upload->batch, err);
}

static enum ica_status fetch_images(struct ica_http_image_upload *upload, struct ica_error *err)
{
    const struct ica_http_config *config = &upload->request->service->config;
    const struct ica_fetch fetch = {
        .urls = upload->urls.items,
        .n_urls = upload->urls.n,
        .max_bytes = config->max_file_bytes,
        .context = upload,
        .may_go_on = wait_for_memory,
        .take = on_fetched,
    };
    upload->sidecar = (struct ica_sent_sidecar){0}; /* no image came after it */
    return fetch.n_urls ? config->fetcher->ops->fetch(config->fetcher, &fetch, err) : ICA_OK;
}

static enum ica_status read_body(struct ica_http_image_upload *upload, struct ica_error *err)
{
    struct ica_http_exchange *exchange = &upload->request->exchange;
    uint64_t limit = upload->request->service->shared->limits.max_request_bytes;
    uint64_t received = 0;
    const uint8_t *bytes;
    size_t size;
    enum ica_status status = ICA_OK;
    while (!status && wait_for_memory(upload, upload->content.capacity) &&
           ica_http_exchange_next(exchange, &bytes, &size)) {
        received += size;
        status = received > limit ? ica_error_set(err, ICA_ETOOLARGE,
                                                  "The request is larger than the limit of %s.",
                                                  ica_size_text(limit).text)
                                  : ica_multipart_feed(&upload->parser, bytes, size, err);
        if (!status) {
            status = batch_flush_if_due(&upload->batch, err);
        }
    }
    if (!status) {
        status = ica_multipart_end(&upload->parser, err);
    }
    if (!status) {
        status = fetch_images(upload, err);
    }
    struct ica_error sending = {0};
    enum ica_status sent = batch_flush(&upload->batch, &sending); /* flush even after an error */
    if (!status && sent) {
        status = ica_error_set(err, sent, "%s", sending.text);
    }
    if (!status &&
        json_array_size(upload->batch.images) + json_array_size(upload->batch.errors) == 0) {
        status = ica_error_set(err, ICA_EINVALID,
                               "The request has no images. Send each in a part named \"files\".");
    }
    return status;
}

static enum MHD_Result reply(struct ica_http_image_upload *upload)
{
    struct ica_http_request *request = upload->request;
    struct ica_job job;
    struct ica_error error = {0};
    char location[64];
    if (ica_jobs_request(request->service->config.jobs, upload->batch.id, ICA_UPDATE_USUAL, &job,
                         &error)) {
        return ica_http_reply_collection_failure(request, &error);
    }
    (void)snprintf(location, sizeof location, "/v1/jobs/%s", job.id);
    return ica_http_reply_made(request, MHD_HTTP_ACCEPTED, location,
                               json_pack("{s:O, s:O, s:o}", "images", upload->batch.images,
                                         "errors", upload->batch.errors, "job",
                                         ica_http_job_json(request->service, &job)));
}

enum MHD_Result ica_http_images_send_reply(struct ica_http_request *request)
{
    struct ica_error error = {0};
    struct ica_collection collection;
    if (!ica_http_find_collection(request, &collection)) {
        return ica_http_reply_problem(request);
    }
    if (!read_body(request->images, &error)) {
        return reply(request->images);
    }
    /* Images received before an error or a disconnect are still processed. */
    struct ica_job job;
    struct ica_error failure = {0};
    if (json_array_size(request->images->batch.images) > 0 &&
        ica_jobs_request(request->service->config.jobs, request->images->batch.id, ICA_UPDATE_USUAL,
                         &job, &failure)) {
        ica_log(ICA_LOG_WARNING, "http", "%s", failure.text); /* retried at the next start */
    }
    request->problem.taken = request->images->batch.taken;
    return ica_http_reply_collection_failure(request, &error);
}

/* ---- Opening --------------------------------------------------------------------------------- */

void ica_http_images_close(struct ica_http_image_upload *upload)
{
    if (!upload) {
        return;
    }
    ica_multipart_clear(&upload->parser);
    ica_http_memory_budget_leave(&upload->request->service->shared->budget, &upload->share);
    ica_text_list_clear(&upload->urls);
    ica_buffer_clear(&upload->name);
    ica_buffer_clear(&upload->content);
    batch_clear(&upload->batch);
    free(upload);
}

static enum ica_status open_upload(struct ica_http_request *request, struct ica_slice type,
                                   struct ica_error *err)
{
    struct ica_http_image_upload *upload = calloc(1, sizeof *upload);
    if (!upload) {
        return ica_error_nomem(err, "an upload");
    }
    upload->request = request;
    upload->batch = (struct batch){.collections = request->service->config.collections,
                                   .id = ica_http_path_part(&request->parts, "id"),
                                   .images = json_array(),
                                   .taken = json_array(),
                                   .errors = json_array()};
    ica_buffer_init(&upload->name, ICA_MAX_MULTIPART_HEADER_BYTES);
    ica_buffer_init(&upload->content, request->service->config.max_file_bytes);
    ica_http_memory_budget_join(&request->service->shared->budget, &upload->share);
    enum ica_status status = ica_multipart_init(&upload->parser, type, &parts, upload, err);
    if (status) {
        ica_http_images_close(upload);
        return status;
    }
    request->images = upload;
    return ICA_OK;
}

/* The headers can be read only here; the body is read by another thread. */
void ica_http_images_begin(struct ica_http_request *request)
{
    struct ica_slice type;
    struct ica_error error = {0};
    if (ica_http_has_collections(request) && ica_http_form_type(request, &type) &&
        open_upload(request, type, &error)) {
        ica_http_refuse(request, (unsigned)ica_status_http(error.status), 0, error.text);
    }
}
