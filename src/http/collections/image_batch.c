/* SPDX-License-Identifier: Apache-2.0 */
#include "http/collections/image_batch.h"

#include <stdlib.h>

#include "base/deadline.h"
#include "base/text.h"

#define MAX_WAIT_S  5           /* how long an image waits for its batch to fill */
#define MAX_STALL_S (12 * 3600) /* half the age at which unreferenced files are deleted */

void ica_http_image_batch_init(struct ica_http_image_batch *batch,
                               struct ica_collections *collections, const char *id)
{
    *batch = (struct ica_http_image_batch){.collections = collections,
                                           .id = id,
                                           .images = json_array(),
                                           .taken = json_array(),
                                           .errors = json_array()};
}

static void free_names(struct ica_http_image_batch *batch)
{
    for (size_t i = 0; i < batch->n; i++) {
        free((void *)(uintptr_t)batch->files[i].name);
    }
    batch->n = 0;
}

enum ica_status ica_http_image_batch_send(struct ica_http_image_batch *batch, struct ica_error *err)
{
    int64_t numbers[ICA_HTTP_IMAGE_BATCH];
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

enum ica_status ica_http_image_batch_send_if_due(struct ica_http_image_batch *batch,
                                                 struct ica_error *err)
{
    bool is_due = batch->n && ica_now_s() - batch->begun_s > MAX_WAIT_S;
    return is_due ? ica_http_image_batch_send(batch, err) : ICA_OK;
}

/* Truncate and sanitise a client's file name; NULL if out of memory. */
static char *clean_name(const char *given)
{
    return ica_text_copy_utf8(given, ica_text_cut(given, ICA_MAX_COLLECTION_PATH / 4));
}

enum ica_status ica_http_image_batch_refuse(struct ica_http_image_batch *batch, const char *name,
                                            const char *reason, struct ica_error *err)
{
    char *clean = clean_name(name);
    json_t *entry = clean ? json_pack("{s:s, s:s}", "name", clean, "reason", reason) : NULL;
    free(clean);
    return json_array_append_new(batch->errors, entry) ? ica_error_nomem(err, "an image's error")
                                                       : ICA_OK;
}

enum ica_status ica_http_image_batch_add(struct ica_http_image_batch *batch, const char *name,
                                         const struct ica_buffer *content,
                                         const struct ica_sent_sidecar *sidecar,
                                         struct ica_error *err)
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
    return ++batch->n == ICA_HTTP_IMAGE_BATCH ? ica_http_image_batch_send(batch, err) : ICA_OK;
}

void ica_http_image_batch_clear(struct ica_http_image_batch *batch)
{
    free_names(batch);
    json_decref(batch->images);
    json_decref(batch->taken);
    json_decref(batch->errors);
}
