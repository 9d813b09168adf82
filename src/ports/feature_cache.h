/* SPDX-License-Identifier: Apache-2.0 */
/* Port: feature cache. Caches embeddings and image metadata, so that no file is decoded and
 * embedded twice. Losing an entry only costs time. Thread-safe. */
#ifndef ICA_PORTS_FEATURE_CACHE_H
#define ICA_PORTS_FEATURE_CACHE_H

#include <stdbool.h>
#include <stddef.h>

#include "base/sha256.h"
#include "domain/description/colours/colour_shares.h"
#include "domain/image/image.h"
#include "domain/image/miniature.h"
#include "domain/quality/quality.h"
#include "ports/cache_counts.h"

/* The SHA-256 of all that the features depend on. */
struct ica_feature_key {
    char text[ICA_SHA256_TEXT_SIZE];
};

struct ica_image_features {
    struct ica_image_info info;
    char *notes; /* title and keywords: domain/image/photo_notes.h */
    uint64_t file_bytes;
    char sha256[ICA_SHA256_TEXT_SIZE]; /* hash of the file */
    double sharpness;
    struct ica_quality quality;
    struct ica_colour_shares colours;
    struct ica_miniature miniature;
    size_t n_numbers; /* length of `numbers`: the embedding, then class probabilities */
    float *numbers;
};

struct ica_feature_cache;

struct ica_feature_cache_ops {
    /* Fill the all-zero `out` with the entry for `key`, if it has `n_numbers`; false on a miss. The
     * caller frees notes and numbers. The pixels of the miniature (the tiny copy for near-duplicate
     * detection) are read from the cache on demand. */
    bool (*find)(struct ica_feature_cache *self, const struct ica_feature_key *key,
                 size_t n_numbers, struct ica_image_features *out);

    /* Store a copy of `features`, whose miniature must be in memory. May evict other entries. */
    void (*keep)(struct ica_feature_cache *self, const struct ica_feature_key *key,
                 const struct ica_image_features *features);

    /* Make the entries stored so far visible to lookups, including those of other processes. */
    void (*flush)(struct ica_feature_cache *self);

    /* Releases everything, `self` included. */
    void (*destroy)(struct ica_feature_cache *self);
};

struct ica_feature_cache {
    const struct ica_feature_cache_ops *ops;
    struct ica_cache_counts counts;
    /* Hash of the features' other inputs: the executable, the device, ... */
    char maker[ICA_SHA256_TEXT_SIZE];
};

static inline bool ica_feature_cache_find(struct ica_feature_cache *self,
                                          const struct ica_feature_key *key, size_t n_numbers,
                                          struct ica_image_features *out)
{
    return ica_cache_count(&self->counts, self->ops->find(self, key, n_numbers, out));
}

static inline void ica_feature_cache_keep(struct ica_feature_cache *self,
                                          const struct ica_feature_key *key,
                                          const struct ica_image_features *features)
{
    self->ops->keep(self, key, features);
}

static inline void ica_feature_cache_destroy(struct ica_feature_cache *self)
{
    if (self) {
        self->ops->destroy(self);
    }
}

#endif
