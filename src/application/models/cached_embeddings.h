/* SPDX-License-Identifier: Apache-2.0 */
/* Embeddings in the feature cache. A key covers the content, the embedder's recipe and the version
 * of the preprocessing, so every command and every build finds it. Thread-safe. */
#ifndef ICA_APPLICATION_MODELS_CACHED_EMBEDDINGS_H
#define ICA_APPLICATION_MODELS_CACHED_EMBEDDINGS_H

#include "ports/embedder.h"
#include "ports/feature_cache.h"

/* Raise it when the same model gives a file or a text another vector. tests/contract/test_decoder.c
 * records the pixels of this version. */
#define ICA_PREPROCESSING_VERSION 1

struct ica_cached_image {
    const char *sha256;
    bool is_exact; /* decoded with `--pixels exact` */
    const struct ica_image_info *info;
    struct ica_feature_cache *cache; /* NULL if the run has no disk cache */
};

struct ica_feature_key ica_cached_image_key(const struct ica_embedder *embedder,
                                            struct ica_cached_image image);

/* Write the embedding, followed by the class probabilities, if they are cached. */
bool ica_cached_image_find(const struct ica_embedder *embedder, struct ica_cached_image image,
                           float out[]);

/* Compute and cache them. Fails like ica_embed_picture(). */
enum ica_status ica_cached_image_embed(struct ica_embedder *embedder, struct ica_cached_image image,
                                       const struct ica_pixels *picture, float out[],
                                       struct ica_error *err) ICA_MUST_CHECK;

/* The same for a text. `cache` may be NULL. */
bool ica_cached_text_find(const struct ica_text_embedder *embedder, struct ica_feature_cache *cache,
                          const char *text, float out[]);

enum ica_status ica_cached_text_embed(struct ica_text_embedder *embedder,
                                      struct ica_feature_cache *cache, const char *text,
                                      float out[], struct ica_error *err) ICA_MUST_CHECK;

#endif
