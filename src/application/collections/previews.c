/* SPDX-License-Identifier: Apache-2.0 */
#include "application/collections/previews.h"

#include <pthread.h>
#include <stdatomic.h>
#include <string.h>

/* These threads wait for the network, so they are not the executor's. */
#define N_THREADS 8

typedef enum ica_status transfer_preview(struct ica_blob_store *blobs, struct ica_buffer *preview,
                                         struct ica_error *err);

struct transfers {
    transfer_preview *transfer;
    struct ica_blob_store *blobs;
    struct ica_buffer *const *previews;
    size_t n;
    atomic_size_t next;
};

struct worker {
    struct transfers *transfers;
    pthread_t thread;
    bool has_thread;
    struct ica_error error;
};

static void *work(void *context)
{
    struct worker *self = context;
    struct transfers *all = self->transfers;
    for (size_t i = atomic_fetch_add(&all->next, 1); i < all->n;
         i = atomic_fetch_add(&all->next, 1)) {
        struct ica_buffer *preview = all->previews[i];
        self->error.status =
            preview->size ? all->transfer(all->blobs, preview, &self->error) : ICA_OK;
        if (self->error.status) {
            atomic_store(&all->next, all->n);
        }
    }
    return NULL;
}

/* Skips empty previews, and stops at the first failure. */
static enum ica_status transfer_all(struct transfers *transfers, struct ica_error *err)
{
    struct worker workers[N_THREADS];
    for (size_t i = 0; i < N_THREADS; i++) {
        struct worker *worker = &workers[i];
        *worker = (struct worker){.transfers = transfers};
        worker->has_thread =
            i > 0 && i < transfers->n && pthread_create(&worker->thread, NULL, work, worker) == 0;
    }
    (void)work(&workers[0]);
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < N_THREADS; i++) {
        const struct worker *worker = &workers[i];
        if (worker->has_thread) {
            (void)pthread_join(worker->thread, NULL);
        }
        if (worker->error.status) {
            status = ica_error_set(err, worker->error.status, "%s", worker->error.text);
        }
    }
    return status;
}

static enum ica_status offload(struct ica_blob_store *blobs, struct ica_buffer *preview,
                               struct ica_error *err)
{
    char sha256[ICA_SHA256_TEXT_SIZE];
    enum ica_status status = blobs->ops->put(blobs, preview->data, preview->size, sha256, err);
    ica_buffer_clear(preview);
    return status ? status : ica_buffer_append_text(preview, sha256, err);
}

enum ica_status ica_previews_offload(struct ica_blob_store *blobs,
                                     struct ica_buffer *const previews[], size_t n,
                                     struct ica_error *err)
{
    struct transfers uploads = {.transfer = offload, .blobs = blobs, .previews = previews, .n = n};
    enum ica_status status = transfer_all(&uploads, err);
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

enum ica_status ica_previews_resolve(struct ica_blob_store *blobs,
                                     struct ica_buffer *const previews[], size_t n,
                                     struct ica_error *err)
{
    struct transfers downloads = {
        .transfer = ica_preview_resolve, .blobs = blobs, .previews = previews, .n = n};
    return transfer_all(&downloads, err);
}
