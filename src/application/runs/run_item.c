/* SPDX-License-Identifier: Apache-2.0 */
/* One file on its way through a run. */
#include "application/runs/run_item.h"

#include <stdlib.h>
#include <string.h>

#include "application/media/media_file.h"
#include "application/models/model_set.h"
#include "base/memory.h"
#include "domain/image/multi_crop.h"
#include "domain/image/pixels.h"

#define MAX_THUMBNAIL_BYTES ((size_t)256 << 10)

/* Tell the context how much memory the item takes now. */
static void count_bytes(struct ica_run_item *item, size_t bytes)
{
    atomic_fetch_add(&item->context->n_bytes, bytes - item->n_bytes); /* wraps to less */
    item->n_bytes = bytes;
}

/* Without its file. */
static size_t bytes_kept(const struct ica_run_item *item)
{
    const struct ica_model *model = &item->context->engine.embedder->model;
    size_t floats = item->features ? model->dim + model->n_classes : 0;
    floats += item->siglip ? ica_second_embedder_model(item->context->engine.siglip)->dim : 0;
    size_t miniature = item->miniature.samples ? ica_miniature_size(&item->miniature) : 0;
    return sizeof *item + floats * sizeof(float) + miniature + item->image.thumbnail.capacity;
}

static struct ica_cached_image cached_image(const struct ica_run_item *item)
{
    return (struct ica_cached_image){item->image.sha256, item->context->options.exact_pixels,
                                     &item->image.info, item->context->engine.features};
}

static enum ica_status embed(struct ica_run_item *item, const struct ica_pixels *picture)
{
    struct ica_embedder *embedder = item->context->engine.embedder;
    size_t dim = embedder->model.dim;
    float *features = ica_array_new(dim + embedder->model.n_classes, sizeof *features);
    if (!features) {
        return ica_error_nomem(&item->error, "an embedding");
    }
    struct ica_second_embedder *siglip = item->context->engine.siglip;
    const struct ica_cached_image image = cached_image(item);
    enum ica_status status = ICA_OK;
    if (!siglip || ica_second_embedder_model(siglip) != &embedder->model) {
        status = ica_cached_image_find(embedder, image, features)
                     ? ICA_OK
                     : ica_cached_image_embed(embedder, image, picture, features, &item->error);
    } else if (!ica_second_embedder_find(siglip, image, features)) {
        status = ica_second_embedder_embed(siglip, image, picture, features, &item->error);
    }
    if (status) {
        free(features);
        return status;
    }
    item->features = features;
    return ICA_OK;
}

void ica_text_preload_step(struct ica_text_preload *self, const struct ica_engine *engine)
{
    /* The second image starts it, because a lone image gets no detail. */
    if (atomic_load(&self->is_wanted) && atomic_fetch_add(&self->n_images, 1) == 1 &&
        engine->models) {
        ica_model_set_preload_text(engine->models, ica_second_embedder_model(engine->siglip));
    }
}

/* A failure is left to the later pass (run_scores.c), which tries again and reports it. */
static void embed_with_siglip(struct ica_run_item *item, const struct ica_pixels *picture)
{
    struct ica_run_context *context = item->context;
    struct ica_second_embedder *siglip = context->engine.siglip;
    const struct ica_cached_image image = cached_image(item);
    item->siglip = ica_array_new(ica_second_embedder_model(siglip)->dim, sizeof *item->siglip);
    if (!item->siglip || ica_second_embedder_find(siglip, image, item->siglip)) {
        return;
    }
    ica_text_preload_step(&context->text_preload, &context->engine);
    if (ica_second_embedder_embed(siglip, image, picture, item->siglip, NULL)) {
        atomic_store(&context->feeds_siglip, false);
        free(item->siglip);
        item->siglip = NULL;
        return;
    }
    atomic_fetch_add(&context->n_siglip, 1);
}

/* The colours of all that the model sees: each square has its subject near its centre. */
static void measure_colours(const struct ica_pixels *picture, struct ica_colour_shares *colours)
{
    uint32_t n = ica_column_count(picture);
    for (uint32_t i = 0; i < n; i++) {
        struct ica_pixels square = ica_column_at(picture, i);
        struct ica_colour_shares of_square;
        ica_colour_shares_measure(&square, &of_square);
        for (size_t term = 0; term < ICA_COLOUR_COUNT; term++) {
            colours->share[term] += of_square.share[term] / (float)n;
        }
    }
}

bool ica_wants_thumbnails(const struct ica_run_context *context)
{
    int wanted = atomic_load(&context->thumbnails);
    return wanted == ICA_THUMBNAILS_ALL || wanted == ICA_THUMBNAILS_FOREIGN;
}

/* What is wanted now may be less than when the run began. */
static void choose_thumbnail(const struct ica_run_context *context,
                             struct ica_decode_request *request)
{
    request->foreign_only = atomic_load(&context->thumbnails) == ICA_THUMBNAILS_FOREIGN;
    request->thumbnail_is_cut = context->options.thumbnails_are_cut;
    request->thumbnail_side = ica_wants_thumbnails(context) ? context->options.thumbnail_side : 0;
}

/* A file can change and keep its size and time: cached features count only if the hash matches. */
static enum ica_status hash_file(struct ica_run_item *item)
{
    char sha256[ICA_SHA256_TEXT_SIZE] = "";
    enum ica_status status = ica_media_hash(&item->file, sha256, &item->error);
    if (item->features && strcmp(sha256, item->image.sha256) != 0) {
        free(item->features);
        free(item->image.notes);
        item->features = NULL;
        item->image.notes = NULL;
        item->colours = (struct ica_colour_shares){0};
        ica_miniature_clear(&item->miniature);
    }
    memcpy(item->image.sha256, sha256, sizeof sha256);
    return status;
}

static enum ica_status decode(struct ica_run_item *item, struct ica_decoded *decoded)
{
    const struct ica_engine *engine = &item->context->engine;
    struct ica_decode_request request = {
        .crop = engine->embedder->model.crop,
        .exact = item->context->options.exact_pixels,
        .miniature_pixels = item->features      ? 0
                            : item->key.text[0] ? ICA_MINIATURE_PIXELS
                                                : item->miniature_pixels,
        .assesses_quality = !item->features,
        .defers_blur = true,
    };
    choose_thumbnail(item->context, &request);
    if (item->keeps_picture || atomic_load(&item->context->feeds_siglip)) {
        request.second_crop = ica_second_embedder_model(engine->siglip)->crop;
    }
    enum ica_status status = ica_media_decode(engine, &item->file, request, decoded, &item->error);
    item->image.file_bytes = ica_media_size(&item->file);
    ica_media_clear(&item->file); /* before the thumbnail and the model take their memory */
    if (!status && decoded->thumbnail.samples) {
        status = engine->encoder->encode(&decoded->thumbnail, &item->image.thumbnail, &item->error);
    }
    return status;
}

static void take_miniature(struct ica_run_item *item, struct ica_miniature *miniature)
{
    item->miniature = *miniature;
    *miniature = (struct ica_miniature){0};
    if (item->miniature_file) {
        ica_miniature_file_put(item->miniature_file, &item->miniature);
    }
}

/* For later runs, which may want the miniature even if this one does not. */
static void remember(const struct ica_run_item *item, const struct ica_miniature *miniature)
{
    struct ica_image_features features;
    (void)ica_run_item_features(item, &features);
    features.miniature = *miniature;
    features.stamp = item->stamp;
    struct ica_feature_cache *cache = item->context->engine.features;
    cache->ops->keep_facts(cache, &item->key, &features);
}

/* The file was only touched, so the next run need not hash it. */
static void remember_stamp(struct ica_run_item *item)
{
    struct ica_miniature loaded;
    if (ica_miniature_load(&item->miniature, &loaded)) {
        remember(item, &loaded);
        ica_miniature_clear(&loaded);
    }
    if (!item->miniature_pixels) {
        ica_miniature_clear(&item->miniature);
    }
}

static enum ica_status process(struct ica_run_item *item)
{
    struct ica_decoded decoded = {0};
    enum ica_status status = hash_file(item);
    bool is_cached = item->features != NULL;
    if (is_cached && item->key.text[0]) {
        remember_stamp(item);
    }
    if (!status && (!is_cached || ica_wants_thumbnails(item->context))) {
        status = decode(item, &decoded);
    }
    ica_media_clear(&item->file);
    atomic_fetch_add(&item->context->n_decoded, 1);
    if (!status && !is_cached) {
        item->image.info = decoded.info;
        item->image.quality = decoded.quality;
        item->image.notes = decoded.notes;
        decoded.notes = NULL;
        if (decoded.miniature.samples) { /* copies are looked for, and the best of them */
            item->image.sharpness = ica_sharpness(&decoded.model);
        }
        measure_colours(&decoded.model, &item->colours);
        status = embed(item, &decoded.model);
    }
    if (!status && !is_cached && item->key.text[0]) {
        remember(item, &decoded.miniature);
    }
    if (!status && decoded.miniature.samples && item->miniature_pixels) {
        take_miniature(item, &decoded.miniature);
    }
    if (!status && decoded.second_model.samples && item->keeps_picture) {
        ica_kept_pictures_offer(item->context->pictures, &item->image, &decoded.second_model);
    } else if (!status && decoded.second_model.samples) {
        embed_with_siglip(item, &decoded.second_model);
    }
    if (status) {
        free(item->features);
        item->features = NULL;
    }
    ica_decoded_clear(&decoded);
    return status;
}

/* One pixel of the model's picture costs nothing, and the image is shrunk as for the whole of it,
 * so the scores are the same. */
static enum ica_status assess_only(struct ica_run_item *item)
{
    const struct ica_engine *engine = &item->context->engine;
    const struct ica_decode_request request = {
        .crop = {.short_side = ica_crop_decoded_side(engine->embedder->model.crop), .size = 1},
        .assesses_quality = true,
    };
    struct ica_decoded decoded = {0};
    enum ica_status status = ica_media_decode(engine, &item->file, request, &decoded, &item->error);
    item->image.info = decoded.info;
    item->image.quality = decoded.quality;
    ica_decoded_clear(&decoded);
    ica_media_clear(&item->file);
    atomic_fetch_add(&item->context->n_decoded, 1);
    return status;
}

/* The worker's task. */
static void run(void *argument)
{
    struct ica_run_item *item = argument;
    item->error.status = atomic_load(&item->context->cancelled)   ? ICA_ECANCELLED
                         : item->context->options.skips_embedding ? assess_only(item)
                                                                  : process(item);
    count_bytes(item, bytes_kept(item) + item->file.content.capacity);
    atomic_fetch_add(&item->context->n_done, 1);
    atomic_store(&item->is_done, true); /* it may be freed from here on */
}

struct ica_run_item *ica_run_item_new(struct ica_run_context *context, char *id,
                                      struct ica_media_file *file)
{
    struct ica_run_item *item = calloc(1, sizeof *item);
    if (!item) {
        return NULL;
    }
    item->context = context;
    item->task = (struct ica_task){.run = run, .argument = item, .cost = 1};
    item->image.id = id;
    ica_buffer_init(&item->image.thumbnail, MAX_THUMBNAIL_BYTES);
    item->file = *file;
    *file = ica_media_empty(file->content.max_bytes);
    count_bytes(item, bytes_kept(item) + item->file.content.capacity);
    return item;
}

bool ica_run_item_features(const struct ica_run_item *item, struct ica_image_features *out)
{
    const struct ica_model *model = &item->context->engine.embedder->model;
    *out = (struct ica_image_features){
        .info = item->image.info,
        .notes = item->image.notes,
        .file_bytes = item->image.file_bytes,
        .sharpness = item->image.sharpness,
        .quality = item->image.quality,
        .colours = item->colours,
        .miniature = item->miniature,
        .n_numbers = model->dim + model->n_classes,
        .numbers = item->features,
    };
    memcpy(out->sha256, item->image.sha256, sizeof out->sha256);
    return item->features || (item->context->options.skips_embedding && !item->error.status);
}

void ica_run_item_free(struct ica_run_item *item)
{
    if (item) {
        count_bytes(item, 0);
        ica_media_clear(&item->file);
        ica_buffer_clear(&item->image.thumbnail);
        free(item->image.id);
        free(item->image.path_bytes);
        free(item->image.notes);
        free(item->features);
        free(item->siglip);
        ica_miniature_clear(&item->miniature);
        free(item);
    }
}
