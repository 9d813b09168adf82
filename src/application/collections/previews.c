/* SPDX-License-Identifier: Apache-2.0 */
#include "application/collections/previews.h"

#include <pthread.h>
#include <stdatomic.h>
#include <string.h>

/* These threads wait for the network, so they are not the executor's. */
#define N_UPLOADERS 8

struct uploader {
    struct ica_blob_store *blobs;
    struct ica_buffer *const *previews;
    size_t n;
    atomic_size_t *next;
    pthread_t thread;
    bool has_thread;
    struct ica_error error;
};

static enum ica_status offload(struct ica_blob_store *blobs, struct ica_buffer *preview,
                               struct ica_error *err)
{
    char sha256[ICA_SHA256_TEXT_SIZE];
    enum ica_status status = blobs->ops->put(blobs, preview->data, preview->size, sha256, err);
    ica_buffer_clear(preview);
    return status ? status : ica_buffer_append_text(preview, sha256, err);
}

static void *upload(void *context)
{
    struct uploader *self = context;
    for (size_t i = atomic_fetch_add(self->next, 1); i < self->n;
         i = atomic_fetch_add(self->next, 1)) {
        struct ica_buffer *preview = self->previews[i];
        self->error.status = preview->size ? offload(self->blobs, preview, &self->error) : ICA_OK;
        if (self->error.status) {
            atomic_store(self->next, self->n);
        }
    }
    return NULL;
}

enum ica_status ica_previews_offload(struct ica_blob_store *blobs,
                                     struct ica_buffer *const previews[], size_t n,
                                     struct ica_error *err)
{
    struct uploader uploaders[N_UPLOADERS];
    atomic_size_t next = 0;
    for (size_t i = 0; i < N_UPLOADERS; i++) {
        struct uploader *uploader = &uploaders[i];
        *uploader = (struct uploader){.blobs = blobs, .previews = previews, .n = n, .next = &next};
        uploader->has_thread =
            i > 0 && i < n && pthread_create(&uploader->thread, NULL, upload, uploader) == 0;
    }
    (void)upload(&uploaders[0]);
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < N_UPLOADERS; i++) {
        const struct uploader *uploader = &uploaders[i];
        if (uploader->has_thread) {
            (void)pthread_join(uploader->thread, NULL);
        }
        if (uploader->error.status) {
            status = ica_error_set(err, uploader->error.status, "%s", uploader->error.text);
        }
    }
    return status ? status : blobs->ops->sync(blobs, err);
}

enum ica_status ica_preview_resolve(struct ica_blob_store *blobs, struct ica_buffer *preview,
                                    struct ica_error *err)
{
    char sha256[ICA_SHA256_TEXT_SIZE];
    if (preview->size != sizeof sha256 - 1 ||
        strspn(ica_buffer_text(preview), "0123456789abcdef") != preview->size) {
        return ICA_OK;
    }
    memcpy(sha256, preview->data, sizeof sha256);
    ica_buffer_clear(preview);
    enum ica_status status = blobs->ops->read(blobs, sha256, preview, err);
    if (status) {
        ica_buffer_clear(preview);
    }
    return status == ICA_ENOTFOUND || status == ICA_ECORRUPT ? ICA_OK : status;
}
