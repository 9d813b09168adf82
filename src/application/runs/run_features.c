/* SPDX-License-Identifier: Apache-2.0 */
/* Sorts a run's items into images and errors. */
#include "application/runs/run_features.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/text.h"
#include "domain/image/local_time.h"

#define RETURN_EVERY 512 /* images */
#define MAX_SHOWN_ID 200 /* bytes of a file's name in a message, so that the reason has room */

static float *probabilities_of(const struct ica_run_vectors *vectors, const struct ica_model *model)
{
    return vectors->array.numbers + vectors->capacity * model->dim;
}

enum ica_status ica_run_vectors_reserve(struct ica_run_vectors *vectors, size_t capacity,
                                        const struct ica_model *model, struct ica_error *err)
{
    if (capacity <= vectors->capacity) {
        return ICA_OK;
    }
    const struct ica_run_vectors grown = {
        ica_large_array_new(capacity, model->dim + model->n_classes), capacity, vectors->n,
        vectors->n_items};
    if (!grown.array.numbers) {
        return ica_error_nomem(err, "the embeddings");
    }
    if (grown.n > 0) {
        memcpy(grown.array.numbers, vectors->array.numbers, grown.n * model->dim * sizeof(float));
        memcpy(probabilities_of(&grown, model), probabilities_of(vectors, model),
               grown.n * model->n_classes * sizeof(float));
    }
    ica_large_array_clear(&vectors->array);
    *vectors = grown;
    return ICA_OK;
}

void ica_run_vectors_take(struct ica_run_vectors *vectors, struct ica_run_item *items[],
                          size_t n_items)
{
    while (vectors->n < vectors->capacity && vectors->n_items < n_items &&
           atomic_load(&items[vectors->n_items]->is_done)) {
        struct ica_run_item *item = items[vectors->n_items++];
        const struct ica_model *model = &item->context->engine.embedder->model;
        if (!item->error.status) {
            size_t row = vectors->n++;
            memcpy(vectors->array.numbers + row * model->dim, item->features,
                   model->dim * sizeof(float));
            memcpy(probabilities_of(vectors, model) + row * model->n_classes,
                   item->features + model->dim, model->n_classes * sizeof(float));
            free(item->features);
            item->features = NULL;
        }
    }
}

void ica_run_features_clear(struct ica_run_features *features)
{
    for (size_t i = 0; features->miniatures && i < features->view.n; i++) {
        ica_miniature_clear(&features->miniatures[i]);
    }
    for (size_t i = 0; features->siglip && i < features->view.n; i++) {
        free(features->siglip[i]);
    }
    ica_scratch_clear(&features->memory);
    *features = (struct ica_run_features){0};
}

static enum ica_status init(struct ica_run_features *features, struct ica_run_vectors *vectors,
                            size_t n, const struct ica_run_context *context, struct ica_error *err)
{
    const struct ica_model *model = &context->engine.embedder->model;
    features->colours = ica_scratch_array(&features->memory, n, sizeof *features->colours);
    features->is_blank = ica_scratch_array(&features->memory, n, sizeof *features->is_blank);
    features->siglip = ica_scratch_array(&features->memory, n, sizeof *features->siglip);
    features->miniatures =
        context->options.miniature_pixels
            ? ica_scratch_array(&features->memory, n, sizeof *features->miniatures)
            : NULL;
    if (features->memory.failed || ica_run_vectors_reserve(vectors, n, model, err)) {
        return ica_error_nomem(err, "the embeddings");
    }
    features->view = (struct ica_features){
        .n = n,
        .dim = model->dim,
        .embeddings = vectors->array.numbers,
        .n_classes = model->n_classes,
        .n_everyday = model->n_everyday,
        .is_image_text = model->text.input[0] != 0,
        .probabilities = model->n_classes ? probabilities_of(vectors, model) : NULL,
        .miniatures = features->miniatures,
        .is_blank = features->is_blank,
    };
    return ICA_OK;
}

/* The answer when there is no image to group: the first file's reason, or that no file came. */
static enum ica_status nothing_readable(struct ica_run_item *const items[], size_t n_items,
                                        struct ica_error *err)
{
    if (n_items == 0) {
        return ica_error_set(err, ICA_EINVALID, "No image was given: add at least one file.");
    }
    const struct ica_error *reason = &items[0]->error;
    const char *id = items[0]->image.id;
    int shown = (int)ica_text_cut(id, MAX_SHOWN_ID);
    if (n_items == 1) {
        return ica_error_set(err, reason->status, "%.*s: %s", shown, id, reason->text);
    }
    return ica_error_set(err, reason->status,
                         "None of the %zu files could be read. The first is %.*s: %s", n_items,
                         shown, id, reason->text);
}

/* Of the thumbnails that were made before it was known which are wanted, some may not be. */
static bool is_thumbnail_wanted(const struct ica_run_item *item)
{
    int wanted = atomic_load(&item->context->thumbnails);
    return wanted == ICA_THUMBNAILS_ALL ||
           (wanted == ICA_THUMBNAILS_FOREIGN && item->image.info.foreign);
}

/* Move a readable item into row `row` of the matrices and of the result. */
static void collect_image(struct ica_run_item *item, size_t row, struct ica_run_features *features,
                          struct ica_result *result)
{
    features->colours[row] = item->colours;
    features->siglip[row] = item->siglip;
    item->siglip = NULL;
    features->is_blank[row] = ica_quality_has(&item->image.quality, ICA_FAULT_BLANK);
    if (features->miniatures) {
        ica_miniature_file_put(&item->context->miniatures, &item->miniature); /* of a large run */
        features->miniatures[row] = item->miniature;
        features->miniatures[row].file_hash = ica_sha256_prefix(item->image.sha256);
        item->miniature = (struct ica_miniature){0};
    }
    if (!is_thumbnail_wanted(item)) {
        ica_buffer_clear(&item->image.thumbnail);
    }
    ica_photo_take_name_date(&item->image.info, item->image.id);
    result->images[row] = item->image;
    item->image = (struct ica_result_image){0};
}

static void collect_error(struct ica_run_item *item, struct ica_result_error *error)
{
    error->id = item->image.id;
    error->status = item->error.status;
    memcpy(error->reason, item->error.text, sizeof error->reason);
    error->path_bytes = item->image.path_bytes;
    item->image.id = NULL;
    item->image.path_bytes = NULL;
}

enum ica_status ica_run_features_collect(struct ica_run_features *features,
                                         struct ica_run_vectors *vectors,
                                         struct ica_run_item *items[], size_t n_items,
                                         struct ica_result *result, struct ica_error *err)
{
    size_t n = 0;
    for (size_t i = 0; i < n_items; i++) {
        n += !items[i]->error.status;
    }
    if (n == 0) {
        return nothing_readable(items, n_items, err);
    }
    result->images = ica_array_new(n, sizeof *result->images);
    result->errors = ica_array_new(n_items - n, sizeof *result->errors);
    if (!result->images || !result->errors) {
        return ica_error_nomem(err, "the result");
    }
    enum ica_status status = init(features, vectors, n, items[0]->context, err);
    for (size_t i = 0; i < n_items && !status; i++) {
        if (i % RETURN_EVERY == RETURN_EVERY - 1) { /* or all vectors would be there twice */
            ica_memory_return();
        }
        ica_run_vectors_take(vectors, items, i + 1);
        if (!items[i]->error.status) {
            items[i]->image.source = i;
            collect_image(items[i], result->n_images++, features, result);
        } else {
            collect_error(items[i], &result->errors[result->n_errors++]);
        }
        items[i]->n_bytes = 0; /* what was taken out of it goes on counting */
        ica_run_item_free(items[i]);
        items[i] = NULL;
    }
    return status;
}

enum ica_status ica_run_features_add_captures(struct ica_run_features *features,
                                              const struct ica_result *result,
                                              struct ica_error *err)
{
    features->view.captures = features->captures = ica_result_captures(result, &features->memory);
    return features->captures ? ICA_OK : ica_error_nomem(err, "dates and locations");
}
