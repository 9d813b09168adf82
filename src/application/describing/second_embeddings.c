/* SPDX-License-Identifier: Apache-2.0 */
/* Embeds images with a second model (SigLIP), cached in memory and on disk. */
#include "application/describing/second_embeddings.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"

/* A slot of a direct-mapped cache. */
struct cache_slot {
    struct ica_feature_key key;
    float *embedding; /* owned; NULL while the slot is empty */
};

struct ica_second_embedder {
    struct ica_embedder *embedder;
    pthread_mutex_t mutex;
    struct cache_slot cache_slot[ICA_RECENT_EMBEDDINGS]; /* guarded by the mutex */
};

enum ica_status ica_second_embedder_open(struct ica_second_embedder **out,
                                         struct ica_embedder *embedder, struct ica_error *err)
{
    struct ica_second_embedder *self = calloc(1, sizeof *self);
    *out = NULL;
    if (!self || pthread_mutex_init(&self->mutex, NULL)) {
        free(self);
        return ica_error_nomem(err, "the describer");
    }
    self->embedder = embedder;
    *out = self;
    return ICA_OK;
}

static struct cache_slot *slot_of(struct ica_second_embedder *self,
                                  const struct ica_feature_key *key)
{
    const char digits[] = {key->text[0], key->text[1], key->text[2], key->text[3], '\0'};
    return &self->cache_slot[strtoul(digits, NULL, 16) % ICA_RECENT_EMBEDDINGS];
}

bool ica_second_embedder_find(struct ica_second_embedder *self, struct ica_cached_image image,
                              float out[])
{
    const struct ica_feature_key key = ica_cached_image_key(self->embedder, image);
    size_t dim = self->embedder->model.dim;
    const struct cache_slot *slot = slot_of(self, &key);
    (void)pthread_mutex_lock(&self->mutex);
    bool found = slot->embedding && strcmp(slot->key.text, key.text) == 0;
    if (found) {
        memcpy(out, slot->embedding, dim * sizeof *out);
    }
    (void)pthread_mutex_unlock(&self->mutex);
    return found || ica_cached_image_find(self->embedder, image, out);
}

static void cache_put(struct ica_second_embedder *self, const struct ica_feature_key *key,
                      const float *embedding)
{
    size_t dim = self->embedder->model.dim;
    struct cache_slot *slot = slot_of(self, key);
    (void)pthread_mutex_lock(&self->mutex);
    slot->embedding = slot->embedding ? slot->embedding : ica_array_new(dim, sizeof *embedding);
    if (slot->embedding) {
        slot->key = *key;
        memcpy(slot->embedding, embedding, dim * sizeof *embedding);
    }
    (void)pthread_mutex_unlock(&self->mutex);
}

enum ica_status ica_second_embedder_embed(struct ica_second_embedder *self,
                                          struct ica_cached_image image,
                                          const struct ica_pixels *picture, float out[],
                                          struct ica_error *err)
{
    const struct ica_feature_key key = ica_cached_image_key(self->embedder, image);
    enum ica_status status = ica_cached_image_embed(self->embedder, image, picture, out, err);
    if (!status) {
        cache_put(self, &key, out);
    }
    return status;
}

const struct ica_model *ica_second_embedder_model(const struct ica_second_embedder *self)
{
    return &self->embedder->model;
}

void ica_second_embedder_close(struct ica_second_embedder *self)
{
    if (!self) {
        return;
    }
    for (size_t i = 0; i < ICA_RECENT_EMBEDDINGS; i++) {
        free(self->cache_slot[i].embedding);
    }
    (void)pthread_mutex_destroy(&self->mutex);
    free(self);
}
