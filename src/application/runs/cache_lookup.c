/* SPDX-License-Identifier: Apache-2.0 */
/* Looks up a run's files in the feature cache. */
#include "application/runs/run_state.h"

#include <stdlib.h>
#include <string.h>

#include "application/media/media_file.h"
#include "base/hash_cache.h"
#include "base/memory.h"
#include "base/sha256.h"

static void add_text(struct ica_sha256 *hash, const char *text)
{
    ica_sha256_add(hash, text, strlen(text) + 1); /* the NUL separates "a", "bc" from "ab", "c" */
}

/* Colours and quality are measured on the picture that a model sees, so they depend on it. */
static struct ica_feature_key facts_key(const struct ica_run_context *context,
                                        const struct ica_model *model, const char *path,
                                        uint64_t size_bytes)
{
    struct ica_feature_key key = {0};
    const uint64_t numbers[] = {size_bytes, context->options.exact_pixels};
    struct ica_sha256 hash;
    ica_sha256_init(&hash);
    add_text(&hash, context->engine.features->build);
    add_text(&hash, model->name);
    add_text(&hash, model->version);
    add_text(&hash, model->weights_sha256);
    add_text(&hash, path);
    ica_sha256_add(&hash, numbers, sizeof numbers);
    const struct ica_turn turn = ica_media_turn(&context->engine, NULL, path);
    ica_sha256_add(&hash, &turn, turn.orientation ? sizeof turn : 0);
    ica_sha256_text(&hash, key.text);
    return key;
}

/* Fill the all-zero `out` if both the facts and the embedding are there. */
static bool find(const struct ica_run_context *context, const struct ica_feature_key *key,
                 struct ica_image_features *out)
{
    const struct ica_embedder *embedder = context->engine.embedder;
    struct ica_feature_cache *cache = context->engine.features;
    if (!cache->ops->find_facts(cache, key, out)) {
        return false;
    }
    const struct ica_cached_image image = {out->sha256, context->options.exact_pixels, &out->info,
                                           cache};
    out->n_numbers = embedder->model.dim + embedder->model.n_classes;
    out->numbers = ica_array_new(out->n_numbers, sizeof *out->numbers);
    return out->numbers && ica_cached_image_find(embedder, image, out->numbers);
}

/* Files from one archive can share their size and all their times, and renaming a folder changes
 * none of them. So the inode counts too, as in git. */
bool ica_cache_lookup(const struct ica_run_context *context, const char *path,
                      struct ica_feature_key *key, struct ica_image_features *out)
{
    const struct ica_engine *engine = &context->engine;
    const struct ica_file_stamp stamp =
        engine->features ? ica_file_stamp(path) : (struct ica_file_stamp){0};
    if (stamp.size_bytes == 0) { /* without a size, a change would go unnoticed */
        return false;
    }
    const struct ica_model *model =
        engine->first_model ? engine->first_model : &engine->embedder->model;
    const struct ica_feature_key wanted = facts_key(context, model, path, stamp.size_bytes);
    bool is_found = find(context, &wanted, out);
    if (is_found && memcmp(&out->stamp, &stamp, sizeof stamp) == 0) {
        return true;
    }
    if (!is_found || !ica_media_hash_is_whole(&out->info) || context->options.skips_embedding) {
        free(out->numbers);
        free(out->notes);
        *out = (struct ica_image_features){0};
    }
    if (!engine->first_model) {
        *key = wanted;
    }
    out->stamp = ica_change_time_settles(stamp.ctime_ns) ? stamp : (struct ica_file_stamp){0};
    return false;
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
    item->stamp = found->stamp;
    if (found->numbers && (item->miniature_pixels || item->key.text[0])) {
        item->miniature = found->miniature;
    }
}
