/* SPDX-License-Identifier: Apache-2.0 */
/* Looks up a run's files in the feature cache. */
#include "application/runs/run_steps.h"

#include <stdlib.h>
#include <string.h>

#include "application/media/media_file.h"
#include "base/memory.h"
#include "base/sha256.h"

static void add_text(struct ica_sha256 *hash, const char *text)
{
    ica_sha256_add(hash, text, strlen(text) + 1); /* the NUL separates "a", "bc" from "ab", "c" */
}

/* Colours and quality are measured on the picture that a model sees, so they depend on it. */
static struct ica_feature_key facts_key(const struct ica_run_context *context,
                                        const struct ica_model *model,
                                        const struct ica_file_identity *file)
{
    struct ica_feature_key key = {0};
    const uint64_t numbers[] = {file->size_bytes, (uint64_t)file->mtime_ns,
                                context->options.exact_pixels};
    struct ica_sha256 hash;
    ica_sha256_init(&hash);
    add_text(&hash, context->engine.features->build);
    add_text(&hash, model->name);
    add_text(&hash, model->version);
    add_text(&hash, model->weights_sha256);
    add_text(&hash, file->path);
    ica_sha256_add(&hash, numbers, sizeof numbers);
    const struct ica_turn turn = ica_media_turn(&context->engine, NULL, file->path);
    ica_sha256_add(&hash, &turn, turn.orientation ? sizeof turn : 0);
    ica_sha256_text(&hash, key.text);
    return key;
}

bool ica_cache_lookup(const struct ica_run_context *context, const struct ica_file_identity *file,
                      struct ica_feature_key *key, struct ica_image_features *out)
{
    const struct ica_engine *engine = &context->engine;
    const struct ica_model *model = &engine->embedder->model;
    struct ica_feature_cache *cache = engine->features;
    if (!cache || file->size_bytes == 0) { /* without a size, a change would go unnoticed */
        return false;
    }
    const struct ica_feature_key wanted =
        facts_key(context, engine->first_model ? engine->first_model : model, file);
    struct ica_image_features found = {0};
    if (!engine->first_model) {
        *key = wanted;
    }
    if (!cache->ops->find_facts(cache, &wanted, &found)) {
        return false;
    }
    const struct ica_cached_image image = {found.sha256, context->options.exact_pixels, &found.info,
                                           cache};
    found.n_numbers = model->dim + model->n_classes;
    found.numbers = ica_array_new(found.n_numbers, sizeof *found.numbers);
    if (!found.numbers || !ica_cached_image_find(engine->embedder, image, found.numbers)) {
        free(found.numbers);
        free(found.notes);
        return false;
    }
    *out = found;
    return true;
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
