/* SPDX-License-Identifier: Apache-2.0 */
/* Looks up a run's files in the feature cache. */
#include "application/runs/run_steps.h"

#include <string.h>

#include "application/media/media_file.h"
#include "base/sha256.h"

static void add_text(struct ica_sha256 *hash, const char *text)
{
    ica_sha256_add(hash, text, strlen(text) + 1); /* the NUL separates "a", "bc" from "ab", "c" */
}

void ica_cache_lookup_key(const struct ica_run_context *context,
                          const struct ica_file_identity *file, struct ica_feature_key *key)
{
    const struct ica_model *model = &context->engine.embedder->model;
    const uint64_t numbers[] = {file->size_bytes, (uint64_t)file->mtime_ns, context->exact_pixels};
    struct ica_sha256 hash;
    ica_sha256_init(&hash);
    add_text(&hash, context->engine.features->maker);
    add_text(&hash, model->name);
    add_text(&hash, model->version);
    add_text(&hash, model->weights_sha256);
    add_text(&hash, file->path);
    ica_sha256_add(&hash, numbers, sizeof numbers);
    const struct ica_turn turn = ica_media_turn(&context->engine, NULL, file->path);
    ica_sha256_add(&hash, &turn, turn.orientation ? sizeof turn : 0);
    ica_sha256_text(&hash, key->text);
}

static size_t count_numbers(const struct ica_run_context *context)
{
    const struct ica_model *model = &context->engine.embedder->model;
    return model->dim + model->n_classes;
}

bool ica_cache_lookup(const struct ica_run_context *context, const struct ica_feature_key *key,
                      struct ica_image_features *out)
{
    return ica_feature_cache_find(context->engine.features, key, count_numbers(context), out);
}

void ica_cache_lookup_apply(struct ica_run_item *item, const struct ica_image_features *found)
{
    item->image.info = found->info;
    item->image.notes = found->notes;
    item->image.file_bytes = found->file_bytes;
    memcpy(item->image.sha256, found->sha256, sizeof item->image.sha256);
    item->image.sharpness = found->sharpness;
    item->image.quality = found->quality;
    item->colours = found->colours;
    item->features = found->numbers;
    if (found->numbers && item->miniature_pixels) {
        item->miniature = found->miniature;
    }
}
