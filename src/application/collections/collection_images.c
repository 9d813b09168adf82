/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the files of a collection's images: originals and previews. */
#include "application/collections/collection_images.h"

#include <pthread.h>
#include <stdatomic.h>
#include <string.h>

/* ---- Originals, from the folder or the blob store -------------------------------------------- */

#define HAS_CHANGED "The file has changed since it was indexed. Update the collection."

enum ica_status ica_original_files_read(const struct ica_original_files *files,
                                        const struct ica_collection_image *image,
                                        struct ica_media_file *out, struct ica_error *err)
{
    struct ica_blob_store *blobs = files->config->blobs;
    *out = ica_media_empty(files->config->max_file_bytes);
    if (!files->folder) {
        return blobs->ops->read(blobs, image->sha256, &out->content, err);
    }
    out->turn = ica_media_turn(files->config->engine, files->folder, image->path);
    return ica_media_read_in(files->folder, image->path, out, err);
}

static enum ica_status read_source(struct ica_file_source *self, size_t file,
                                   struct ica_media_file *out, struct ica_error *err)
{
    const struct ica_original_files *files = (const struct ica_original_files *)self;
    return ica_original_files_read(files, files->images[file], out, err);
}

bool ica_original_files_read_metadata(const struct ica_original_files *files,
                                      const struct ica_collection_image *image,
                                      struct ica_decoded *out)
{
    const struct ica_engine *engine = files->config->engine;
    const struct ica_decode_request request = {.metadata_only = true,
                                               .crop = engine->embedder->model.crop};
    struct ica_media_file media;
    bool is_read = !ica_original_files_read(files, image, &media, NULL) &&
                   !ica_media_decode(engine, &media, request, out, NULL);
    ica_media_clear(&media);
    return is_read;
}

enum ica_status ica_original_files_read_indexed(const struct ica_original_files *files,
                                                const struct ica_collection_image *image,
                                                struct ica_media_file *out, struct ica_error *err)
{
    enum ica_status status = ica_original_files_read(files, image, out, err);
    /* The messages of these errors would describe the target of a link. */
    bool is_other = status == ICA_ETOOLARGE || status == ICA_EINVALID || status == ICA_ECORRUPT;
    return files->folder && (is_other || (!status && !ica_media_has_hash(out, image->sha256)))
               ? ica_error_set(err, ICA_ENOTFOUND, HAS_CHANGED)
               : status;
}

enum ica_status ica_original_files_frames(const struct ica_original_files *files,
                                          const struct ica_collection_image *image, uint32_t side,
                                          struct ica_storyboard *out, struct ica_error *err)
{
    struct ica_media_file media;
    enum ica_status status = ica_original_files_read_indexed(files, image, &media, err);
    status = status ? status : ica_media_frames(files->config->engine, &media, side, out, err);
    ica_media_clear(&media);
    return status;
}

enum ica_status ica_original_files_open(struct ica_original_files *files,
                                        const struct ica_collections *collections,
                                        const struct ica_collection *collection,
                                        struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(collections);
    *files = (struct ica_original_files){
        .base = {.read = read_source, .max_file_bytes = config->max_file_bytes}, .config = config};
    return *collection->folder ? ica_collection_open_folder(config, collection, &files->folder, err)
                               : ICA_OK;
}

static enum ica_status read_indexed_source(struct ica_file_source *self, size_t file,
                                           struct ica_media_file *out, struct ica_error *err)
{
    const struct ica_original_files *files = (const struct ica_original_files *)self;
    return ica_original_files_read_indexed(files, files->images[file], out, err);
}

void ica_original_files_open_indexed(struct ica_original_files *files,
                                     const struct ica_collections *collections,
                                     const struct ica_collection *collection,
                                     const struct ica_collection_image *const images[])
{
    if (ica_original_files_open(files, collections, collection, NULL)) {
        files->folder = NULL;
    }
    files->base.read = read_indexed_source;
    files->images = images;
}

void ica_original_files_close(struct ica_original_files *files)
{
    ica_image_folder_destroy(files->folder);
    files->folder = NULL;
}

/* ---- Previews ---- */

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
    return status == ICA_ENOTFOUND || status == ICA_ECORRUPT || status == ICA_EWITHHELD ? ICA_OK
                                                                                        : status;
}

enum ica_status ica_previews_resolve(struct ica_blob_store *blobs,
                                     struct ica_buffer *const previews[], size_t n,
                                     struct ica_error *err)
{
    struct transfers downloads = {
        .transfer = ica_preview_resolve, .blobs = blobs, .previews = previews, .n = n};
    return transfer_all(&downloads, err);
}

enum ica_status ica_preview_render(const struct ica_collections *collections,
                                   const struct ica_collection *collection,
                                   const struct ica_collection_image *image, uint32_t side,
                                   struct ica_buffer *out, struct ica_error *err)
{
    struct ica_original_files files = {0};
    struct ica_storyboard board = {0};
    enum ica_status status = ica_original_files_open(&files, collections, collection, err);
    status = status ? status : ica_original_files_frames(&files, image, side, &board, err);
    status = status ? status
                    : files.config->engine->encoder->encode(ica_storyboard_cover(&board), out, err);
    ica_storyboard_clear(&board);
    ica_original_files_close(&files);
    return status;
}
