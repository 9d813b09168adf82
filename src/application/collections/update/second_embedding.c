/* SPDX-License-Identifier: Apache-2.0 */
/* Embeds a collection's existing images with an additional model, such as SigLIP. */
#include "application/collections/update/second_embedding.h"

#include <stdlib.h>
#include <string.h>

#include "application/collections/collection_images.h"
#include "application/ingest/batch_embedder.h"
#include "base/memory.h"
#include "base/text.h"

#define CHUNK ICA_MAX_QUEUE_BATCH

struct slot {
    int64_t number;
    struct ica_folder_file file; /* owns its path */
    char sha256[ICA_SHA256_TEXT_SIZE];
    struct ica_image_features features; /* owns its numbers, which are NULL after a failure */
};

struct chunk {
    struct ica_batch batch;
    struct slot slots[CHUNK]; /* one per batch item */
};

static enum ica_status add_image(void *context, const struct ica_collection_image *image,
                                 const struct ica_assignment *assignment, struct ica_error *err)
{
    struct chunk *chunk = context;
    struct slot *slot = &chunk->slots[chunk->batch.n_items];
    (void)assignment;
    slot->number = image->number;
    slot->file = (struct ica_folder_file){.path = ica_text_copy(image->path), .named = true};
    memcpy(slot->sha256, image->sha256, sizeof slot->sha256);
    chunk->batch.items[chunk->batch.n_items++] =
        (struct ica_batch_item){.file = chunk->batch.folder ? &slot->file : NULL,
                                .name = slot->file.path,
                                .sha256 = slot->sha256,
                                .tag = slot};
    return slot->file.path ? ICA_OK : ica_error_nomem(err, "a path");
}

static enum ica_status find_images(const struct ica_second_embedding *work, const int64_t images[],
                                   size_t n, struct chunk *chunk, struct ica_error *err)
{
    const struct ica_image_query query = {.filter = {.numbers = images, .n_numbers = n},
                                          .limit = n};
    struct ica_collection_queries *queries = NULL;
    enum ica_status status = ica_collections_query(work->collections, work->id, &queries, err);
    status = status ? status : queries->ops->images(queries, &query, add_image, chunk, err);
    ica_collection_queries_close(queries);
    return status;
}

static enum ica_status on_result(void *context, const struct ica_batch_result *result,
                                 struct ica_error *err)
{
    struct slot *slot = result->item->tag;
    const struct ica_image_features *features = result->features;
    (void)context;
    if (result->outcome == ICA_BATCH_FAILED &&
        ica_batch_failure_is_fatal(result->failure->status)) {
        return ica_error_set(err, result->failure->status, "%s", result->failure->text);
    }
    if (!features || strcmp(features->sha256, slot->sha256) != 0) {
        return ICA_OK;
    }
    float *numbers = ica_array_new(features->n_numbers, sizeof *numbers);
    if (!numbers) {
        return ica_error_nomem(err, "an embedding");
    }
    memcpy(numbers, features->numbers, features->n_numbers * sizeof *numbers);
    slot->features = (struct ica_image_features){
        .colours = features->colours, .n_numbers = features->n_numbers, .numbers = numbers};
    memcpy(slot->features.sha256, slot->sha256, sizeof slot->sha256);
    return ICA_OK;
}

static enum ica_status store_chunk(const struct ica_second_embedding *work,
                                   const struct chunk *chunk, struct ica_number_list *failed,
                                   struct ica_error *err)
{
    struct ica_vector_store *vectors = ica_collections_config(work->collections)->store->vectors;
    struct ica_vector_entry entries[CHUNK];
    size_t n = 0;
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < chunk->batch.n_items && !status; i++) {
        const struct slot *slot = &chunk->slots[i];
        if (slot->features.numbers) {
            entries[n++] = (struct ica_vector_entry){slot->number, &slot->features};
        } else if (failed) {
            status = ica_number_list_add(failed, slot->number, err);
        }
    }
    if (!status && n > 0) {
        status = vectors->ops->put(vectors, work->id, &work->embedder->model, entries, n, err);
    }
    return status == ICA_ECONFLICT ? ICA_OK : status; /* after a conflict, the images stay queued */
}

static enum ica_status embed_chunk(const struct ica_second_embedding *work,
                                   const struct ica_batch *settings, const int64_t images[],
                                   size_t n, struct ica_number_list *failed, struct ica_error *err)
{
    struct chunk *chunk = calloc(1, sizeof *chunk);
    if (!chunk) {
        return ica_error_nomem(err, "a batch of images");
    }
    chunk->batch = *settings;
    enum ica_status status = find_images(work, images, n, chunk, err);
    status = status ? status : ica_batch_embed(&chunk->batch, err);
    status = status ? status : store_chunk(work, chunk, failed, err);
    for (size_t i = 0; i < chunk->batch.n_items; i++) {
        free(chunk->slots[i].file.path);
        free(chunk->slots[i].features.numbers);
    }
    free(chunk);
    return status;
}

enum ica_status ica_second_embedding_run(const struct ica_second_embedding *work,
                                         const int64_t images[], size_t n,
                                         struct ica_number_list *failed, struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(work->collections);
    struct ica_collection collection;
    struct ica_original_files files = {0};
    struct ica_engine engine = *config->engine;
    engine.embedder = work->embedder;
    enum ica_status status = ica_collection_read(config->store, work->id, &collection, err);
    status = status ? status : ica_original_files_open(&files, work->collections, &collection, err);
    struct ica_batch settings = {.engine = &engine,
                                 .folder = files.folder,
                                 .blobs = config->blobs,
                                 .max_upload_bytes = config->max_file_bytes,
                                 .is_background = work->is_background,
                                 .monitor = work->monitor,
                                 .total = n,
                                 .sink = on_result};
    for (; settings.done < n && !status; settings.done += CHUNK) {
        status = embed_chunk(work, &settings, images + settings.done,
                             ica_size_min(CHUNK, n - settings.done), failed, err);
    }
    ica_original_files_close(&files);
    return status;
}

static enum ica_status add_if_missing(void *context, const struct ica_collection_image *image,
                                      struct ica_error *err)
{
    return image->is_embedded || image->problem || image->is_gone
               ? ICA_OK
               : ica_number_list_add(context, image->number, err);
}

enum ica_status ica_second_embedding_complete(const struct ica_second_embedding *work,
                                              struct ica_error *err)
{
    struct ica_collection_store *store = ica_collections_config(work->collections)->store;
    struct ica_number_list missing = {0};
    enum ica_status status =
        store->ops->images(store, work->id, &work->embedder->model, add_if_missing, &missing, err);
    if (!status && missing.n > 0) {
        status = ica_second_embedding_run(work, missing.items, missing.n, NULL, err);
    }
    free(missing.items);
    return status;
}
