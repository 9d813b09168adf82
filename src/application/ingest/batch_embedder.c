/* SPDX-License-Identifier: Apache-2.0 */
/* Embeds a batch of files and passes each result to a callback (the sink). Files of a folder go
 * through the feature cache, so each is embedded once per model. */
#include "application/ingest/batch_embedder.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "application/media/media_file.h"
#include "base/file_io.h"
#include "ports/codec.h"

struct embedding {
    const struct ica_batch *batch;
    struct ica_run *run;
    struct ica_batch_result in_run[ICA_BATCH_FILES]; /* in the run's order, with a failure's kind */
    size_t n_in_run;
    struct ica_read_ahead ahead;
};

bool ica_is_no_image(const struct ica_engine *engine, const uint8_t *head, size_t size,
                     struct ica_error *why)
{
    struct ica_error error = {0};
    struct ica_decoded decoded = {0};
    const struct ica_decode_request request = {
        .bytes = head,
        .size_bytes = size,
        .header_only = true,
        .crop = engine->embedder->model.crop,
    };
    bool other = ica_decoder_decode(engine->decoder, &request, &decoded, &error) == ICA_EFORMAT;
    ica_decoded_clear(&decoded);
    if (other && why) {
        *why = error;
    }
    return other;
}

bool ica_file_is_no_image(const struct ica_engine *engine, struct ica_image_folder *folder,
                          const struct ica_folder_file *file, const struct ica_format **format)
{
    if (file->is_ignored) {
        return true;
    }
    struct ica_buffer head = {.max_bytes = ICA_CODEC_SNIFF_BYTES};
    bool is_read = !file->named && !file->failure &&
                   !ica_image_folder_read(folder, file->path, ICA_CODEC_SNIFF_BYTES, &head, NULL);
    const uint8_t *bytes = (const uint8_t *)ica_buffer_text(&head);
    bool is_other = is_read && ica_is_no_image(engine, bytes, head.size, NULL);
    if (is_other && format) {
        *format = ica_format_unread(file->path, bytes, head.size);
    }
    ica_buffer_clear(&head);
    return is_other;
}

static bool step(void *context, const char *stage, size_t done, size_t total)
{
    const struct ica_batch *batch = ((const struct embedding *)context)->batch;
    (void)total;
    return ica_monitor_step(batch->monitor, stage, batch->done + done, batch->total);
}

static enum ica_status add_cached(const struct embedding *embedding,
                                  const struct ica_folder_file *file, bool *is_added,
                                  struct ica_error *err)
{
    char path[PATH_MAX];
    int length = snprintf(path, sizeof path, "%s/%s", embedding->batch->folder->path, file->path);
    return length > 0 && (size_t)length < sizeof path
               ? ica_run_add_cached(embedding->run, file->path, strlen(file->path), path, is_added,
                                    err)
               : ICA_OK;
}

static enum ica_status read_content(const struct ica_batch *batch,
                                    const struct ica_batch_item *item, struct ica_media_file *media,
                                    struct ica_error *err)
{
    const struct ica_folder_file *file = item->file;
    *media = ica_media_empty(file ? batch->folder->max_file_bytes : batch->max_upload_bytes);
    if (!file) {
        return batch->blobs->ops->read(batch->blobs, item->sha256, &media->content, err);
    }
    media->turn = ica_media_turn(batch->engine, batch->folder, file->path);
    return file->failure ? ica_error_set(err, file->failure->status, "%s", file->failure->text)
                         : ica_media_read_in(batch->folder, file->path, media, err);
}

static void read_ahead(struct embedding *embedding, const struct ica_batch_item *item)
{
    const struct ica_batch *batch = embedding->batch;
    ica_read_ahead_advance(&embedding->ahead, (size_t)(item - batch->items), batch->n_items);
    for (size_t i = embedding->ahead.begin; i < embedding->ahead.end; i++) {
        const struct ica_folder_file *file = batch->items[i].file;
        if (file && file->named && !file->failure && batch->folder->prefetch) {
            batch->folder->prefetch(batch->folder, file->path);
        }
    }
}

static enum ica_status add_content(struct embedding *embedding, struct ica_batch_result *result,
                                   struct ica_error *err)
{
    const struct ica_batch_item *item = result->item;
    const char *name = item->file ? item->file->path : item->name;
    struct ica_error failure = {0};
    struct ica_media_file media;
    read_ahead(embedding, item);
    if (ica_run_load_model(embedding->run, &failure)) { /* not a failure of each image */
        return ica_error_set(err, ICA_EMODEL, "%s", failure.text);
    }
    failure.status = read_content(embedding->batch, item, &media, &failure);
    if (failure.status == ICA_EBUSY && !item->file) { /* an outage, not this image's fault */
        ica_media_clear(&media);
        return ica_error_set(err, failure.status, "%s", failure.text);
    }
    bool is_unreadable = failure.status && !(item->file && failure.status == ICA_ECORRUPT);
    result->outcome = is_unreadable ? ICA_BATCH_UNREADABLE : ICA_BATCH_FAILED;
    enum ica_status status =
        failure.status ? ica_run_reject(embedding->run, name, strlen(name), &failure, err)
                       : ica_run_add_media(embedding->run, name, strlen(name), &media, err);
    ica_media_clear(&media);
    return status;
}

static enum ica_status add_item(struct embedding *embedding, const struct ica_batch_item *item,
                                struct ica_error *err)
{
    const struct ica_batch *batch = embedding->batch;
    const struct ica_folder_file *file = item->file;
    struct ica_batch_result other = {.item = item, .outcome = ICA_BATCH_NO_IMAGE};
    if (file && !(batch->reads_videos && file->is_video) &&
        ica_file_is_no_image(batch->engine, batch->folder, file, &other.format)) {
        return batch->sink(batch->context, &other, err);
    }
    struct ica_batch_result *result = &embedding->in_run[embedding->n_in_run++];
    bool is_added = false;
    result->item = item;
    enum ica_status status =
        file && !file->failure ? add_cached(embedding, file, &is_added, err) : ICA_OK;
    return status || is_added ? status : add_content(embedding, result, err);
}

static enum ica_status forward_result(void *context, const struct ica_run_finding *finding,
                                      struct ica_error *err)
{
    const struct embedding *embedding = context;
    struct ica_batch_result result = embedding->in_run[finding->file];
    if (finding->features) {
        result.outcome = ICA_BATCH_EMBEDDED;
        result.features = finding->features;
        result.preview = finding->thumbnail;
        result.siglip = finding->siglip;
    } else {
        result.failure = finding->failure;
    }
    return embedding->batch->sink(embedding->batch->context, &result, err);
}

enum ica_status ica_batch_embed(const struct ica_batch *batch, struct ica_error *err)
{
    struct embedding embedding = {.batch = batch};
    const struct ica_monitor monitor = {.step = step, .context = &embedding};
    const struct ica_run_options options = {
        .max_images = ICA_BATCH_FILES,
        .miniature_pixels = batch->preview_side ? ICA_MINIATURE_PIXELS : 0,
        .thumbnails = batch->preview_side ? ICA_THUMBNAILS_ALL : ICA_THUMBNAILS_NONE,
        .has_uploads = !batch->folder,
        .is_background = batch->is_background,
        .feeds_siglip = batch->feeds_siglip,
        .thumbnail_side = batch->preview_side,
    };
    enum ica_status status = ica_run_open(&embedding.run, batch->engine, &options, &monitor, err);
    for (size_t i = 0; i < batch->n_items && !status; i++) {
        status = add_item(&embedding, &batch->items[i], err);
    }
    if (!status) {
        status = ica_run_embed(embedding.run, forward_result, &embedding, err);
    }
    ica_run_close(embedding.run);
    return status;
}
