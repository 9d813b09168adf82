/* SPDX-License-Identifier: Apache-2.0 */
/* Port: feature cache. It holds embeddings of images and names, which spare an inference, and facts
 * about files, which spare a decoding. Losing an entry only costs time. Thread-safe. */
#ifndef ICA_PORTS_FEATURE_CACHE_H
#define ICA_PORTS_FEATURE_CACHE_H

#include <stddef.h>

#include "base/file_io.h"
#include "base/sha256.h"
#include "domain/description/colours/colour_shares.h"
#include "domain/image/image.h"
#include "domain/image/miniature.h"
#include "domain/quality/quality.h"
#include "ports/cache_counts.h"

/* The SHA-256 of all that an entry depends on. */
struct ica_feature_key {
    char text[ICA_SHA256_TEXT_SIZE];
    unsigned bonus_days; /* a costly entry is evicted as if it had been used this much later */
};

struct ica_image_features {
    struct ica_image_info info;
    char *notes; /* title and keywords: domain/image/photo_notes.h */
    uint64_t file_bytes;
    char sha256[ICA_SHA256_TEXT_SIZE]; /* hash of the file */
    struct ica_file_stamp stamp;       /* of the file when it had that hash */
    double sharpness;
    struct ica_quality quality;
    struct ica_colour_shares colours;
    struct ica_miniature miniature;
    size_t n_numbers; /* length of `numbers`: the embedding, then class probabilities */
    float *numbers;
};

struct ica_feature_cache;

struct ica_feature_cache_ops {
    /* Fill the all-zero `out`, except for its numbers; false on a miss. The caller frees the notes.
     * The pixels of the miniature (the tiny copy for near-duplicate detection) are read from the
     * cache on demand. */
    bool (*find_facts)(struct ica_feature_cache *self, const struct ica_feature_key *key,
                       struct ica_image_features *out);

    /* Store all of `features` but the numbers. The miniature must be in memory. */
    void (*keep_facts)(struct ica_feature_cache *self, const struct ica_feature_key *key,
                       const struct ica_image_features *features);

    /* False, with `out` unchanged, unless there is an entry of `n` numbers. */
    bool (*find_vector)(struct ica_feature_cache *self, const struct ica_feature_key *key, size_t n,
                        float out[]);

    void (*keep_vector)(struct ica_feature_cache *self, const struct ica_feature_key *key, size_t n,
                        const float vector[]);

    /* False, with `out` unchanged, unless there is such a hash of a file. */
    bool (*find_hash)(struct ica_feature_cache *self, const struct ica_feature_key *key,
                      char out[ICA_SHA256_TEXT_SIZE]);

    void (*keep_hash)(struct ica_feature_cache *self, const struct ica_feature_key *key,
                      const char sha256[ICA_SHA256_TEXT_SIZE]);

    /* Make the entries stored so far visible to lookups, including those of other processes. */
    void (*flush)(struct ica_feature_cache *self);

    /* Releases everything, `self` included. */
    void (*destroy)(struct ica_feature_cache *self);
};

struct ica_feature_cache {
    const struct ica_feature_cache_ops *ops;
    struct ica_cache_counts counts; /* lookups of images' embeddings */
    /* Identifies the executable, for the keys of facts: they are stored in its own layout. */
    char build[ICA_SHA256_TEXT_SIZE];
};

static inline void ica_feature_cache_flush(struct ica_feature_cache *self)
{
    if (self) {
        self->ops->flush(self);
    }
}

static inline void ica_feature_cache_destroy(struct ica_feature_cache *self)
{
    if (self) {
        self->ops->destroy(self);
    }
}

#endif
