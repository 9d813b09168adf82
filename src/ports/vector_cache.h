/* SPDX-License-Identifier: Apache-2.0 */
/* Port: the read-only cache of text embeddings that is installed with the program. Thread-safe. */
#ifndef ICA_PORTS_VECTOR_CACHE_H
#define ICA_PORTS_VECTOR_CACHE_H

#include <stddef.h>

#include "base/error.h"
#include "base/sha256.h"

/* A request for the embeddings of `n` texts by the model with these weights. */
struct ica_text_rows {
    const char *weights_sha256;
    size_t n;
    size_t dim;
    const char *const *texts;
    float *rows; /* n x dim */
    bool *found; /* n, all false at first */
};

struct ica_vector_cache;

struct ica_vector_cache_ops {
    /* Fill the rows that are installed with the program, mark them in `found`, and return how many
     * there are. They are quantized, so their length is only close to 1. */
    size_t (*find_precomputed)(struct ica_vector_cache *self, const struct ica_text_rows *request);

    /* Releases everything, `self` included. */
    void (*destroy)(struct ica_vector_cache *self);
};

struct ica_vector_cache {
    const struct ica_vector_cache_ops *ops;
};

static inline size_t ica_vector_cache_find_precomputed(struct ica_vector_cache *self,
                                                       const struct ica_text_rows *request)
{
    return self->ops->find_precomputed(self, request);
}

static inline void ica_vector_cache_destroy(struct ica_vector_cache *self)
{
    if (self) {
        self->ops->destroy(self);
    }
}

#endif
