/* SPDX-License-Identifier: Apache-2.0 */
/* Looks up and stores embeddings by their content. */
#include "application/models/cached_embeddings.h"

#include <string.h>

#include "application/models/embed_picture.h"

/* A network's size stands for its cost: SigLIP's embeddings outlast the others by months. */
#define BYTES_PER_BONUS_DAY 1000000

static struct ica_feature_key make_key(struct ica_recipe recipe, const char *content,
                                       const void *settings, size_t size)
{
    const uint32_t version = ICA_PREPROCESSING_VERSION;
    struct ica_feature_key key = {.bonus_days =
                                      1 + (unsigned)(recipe.network_bytes / BYTES_PER_BONUS_DAY)};
    struct ica_sha256 hash;
    ica_sha256_init(&hash);
    ica_sha256_add(&hash, &version, sizeof version);
    ica_sha256_add(&hash, recipe.sha256, sizeof recipe.sha256);
    ica_sha256_add(&hash, content, strlen(content) + 1);
    ica_sha256_add(&hash, settings, size);
    ica_sha256_text(&hash, key.text);
    return key;
}

struct ica_feature_key ica_cached_image_key(const struct ica_embedder *embedder,
                                            struct ica_cached_image image)
{
    const struct ica_crop crop = embedder->model.crop;
    uint32_t turn = image.info->facts.traits & ICA_TRAIT_TURNED ? image.info->orientation : 0;
    uint32_t changes =
        turn | (image.info->facts.traits &
                (ICA_TRAIT_STRETCHED | ICA_TRAIT_DOUBTFUL_PREVIEW | ICA_TRAIT_TURNED_PAGE));
    const uint32_t settings[] = {image.is_exact,   changes,         crop.short_side, crop.size,
                                 crop.shared_side, crop.rule,       crop.filter,     crop.rounding,
                                 crop.padding[0],  crop.padding[1], crop.padding[2]};
    return make_key(embedder->ops->recipe ? embedder->ops->recipe(embedder)
                                          : (struct ica_recipe){0},
                    image.sha256, settings, sizeof settings);
}

bool ica_cached_image_find(const struct ica_embedder *embedder, struct ica_cached_image image,
                           float out[])
{
    if (!image.cache || !embedder->ops->recipe) {
        return false;
    }
    const struct ica_feature_key key = ica_cached_image_key(embedder, image);
    size_t n = embedder->model.dim + embedder->model.n_classes;
    return ica_cache_count(&image.cache->counts,
                           image.cache->ops->find_vector(image.cache, &key, n, out));
}

enum ica_status ica_cached_image_embed(struct ica_embedder *embedder, struct ica_cached_image image,
                                       const struct ica_pixels *picture, float out[],
                                       struct ica_error *err)
{
    const struct ica_model *model = &embedder->model;
    enum ica_status status = ica_embed_picture(embedder, picture, out, out + model->dim, err);
    if (!status && image.cache && embedder->ops->recipe) {
        const struct ica_feature_key key = ica_cached_image_key(embedder, image);
        image.cache->ops->keep_vector(image.cache, &key, model->dim + model->n_classes, out);
    }
    return status;
}

static struct ica_feature_key text_key(const struct ica_text_embedder *embedder, const char *text)
{
    const struct ica_text_tower *tower = &embedder->model.text;
    const uint64_t settings[] = {tower->context, tower->is_lower_case, tower->is_padded_with_0};
    return make_key(embedder->ops->recipe(embedder), text, settings, sizeof settings);
}

bool ica_cached_text_find(const struct ica_text_embedder *embedder, struct ica_feature_cache *cache,
                          const char *text, float out[])
{
    if (!cache || !embedder->ops->recipe) {
        return false;
    }
    const struct ica_feature_key key = text_key(embedder, text);
    return cache->ops->find_vector(cache, &key, embedder->model.dim, out);
}

enum ica_status ica_cached_text_embed(struct ica_text_embedder *embedder,
                                      struct ica_feature_cache *cache, const char *text,
                                      float out[], struct ica_error *err)
{
    enum ica_status status = ica_text_embedder_embed(embedder, 1, &text, out, err);
    if (!status && cache && embedder->ops->recipe) {
        const struct ica_feature_key key = text_key(embedder, text);
        cache->ops->keep_vector(cache, &key, embedder->model.dim, out);
    }
    return status;
}
