/* SPDX-License-Identifier: Apache-2.0 */
/* The ports that turn images and texts into embeddings. */
#ifndef ICA_PORTS_EMBEDDER_H
#define ICA_PORTS_EMBEDDER_H

#include <stddef.h>

#include "base/error.h"
#include "domain/image/pixels.h"
#include "domain/model.h"
#include "domain/weight_rows.h"

/* How an embedder computes its vectors. */
struct ica_recipe {
    char sha256[ICA_SHA256_HEX_SIZE]; /* covers the model's files, its settings and the precision */
    uint64_t network_bytes;
};

/* ---- Images ----
 * Turns model-size pixels into embedding vectors and, where the model has a classifier, class
 * logits, in one pass. Thread-safe: several callers share one engine, which runs as many images at
 * once as it was opened for and lets the others wait their turn. */

struct ica_embedder;

struct ica_embedder_ops {
    const char *name; /* lower case, the engine: "openvino" */

    /* Fill `vectors` with n rows of model.dim floats (pooled features, not normalised) and, unless
     * it is NULL, `logits` with n rows of model.n_classes floats. `images` are RGB of the model's
     * size (the wrapper below has checked that, ICA_EINVALID). A row depends on its own image only,
     * to the last bit. All or nothing. ICA_EMODEL (inference failed), ICA_ENOMEM. */
    enum ica_status (*embed)(struct ica_embedder *self, size_t n, const struct ica_pixels images[],
                             float *vectors, float *logits, struct ica_error *err);

    /* May be NULL, which keeps the vectors out of the feature cache. */
    struct ica_recipe (*recipe)(const struct ica_embedder *self);

    /* Releases everything, `self` included; no call may be in progress. */
    void (*destroy)(struct ica_embedder *self);
};

struct ica_embedder {
    const struct ica_embedder_ops *ops;
    struct ica_model model; /* constant after open */
};

static inline enum ica_status ica_embedder_embed(struct ica_embedder *self, size_t n,
                                                 const struct ica_pixels images[], float *vectors,
                                                 float *logits, struct ica_error *err)
{
    uint32_t side = self->model.crop.size;
    for (size_t i = 0; i < n; i++) {
        if (images[i].width != side || images[i].height != side ||
            images[i].layout != ICA_PIXELS_RGB) {
            return ica_error_set(err, ICA_EINVALID, "The model takes RGB images of %u x %u.", side,
                                 side);
        }
    }
    return self->ops->embed(self, n, images, vectors, logits, err);
}

static inline void ica_embedder_destroy(struct ica_embedder *self)
{
    if (self) {
        self->ops->destroy(self);
    }
}

/* ---- Texts ----
 * Turns words into vectors of the same space as a model's images, so that the cosine of the two
 * says how well the words fit. Thread-safe. */

struct ica_text_embedder;

struct ica_text_embedder_ops {
    /* Fill `vectors` with n rows of model.dim floats, not normalised. `texts` are NUL-terminated,
     * and are truncated to the model's context length. A row depends on its own text only. All or
     * nothing. Fails with ICA_EMODEL, ICA_ETOOLARGE (a text of more than ICA_MAX_TOKEN_TEXT bytes),
     * ICA_ENOMEM. */
    enum ica_status (*embed)(struct ica_text_embedder *self, size_t n, const char *const texts[],
                             float *vectors, struct ica_error *err);

    /* May be NULL, which keeps the vectors out of the feature cache. */
    struct ica_recipe (*recipe)(const struct ica_text_embedder *self);

    /* Releases everything, `self` included; no call may be in progress. */
    void (*destroy)(struct ica_text_embedder *self);
};

struct ica_text_embedder {
    const struct ica_text_embedder_ops *ops;
    struct ica_model model; /* constant after open */
};

static inline enum ica_status ica_text_embedder_embed(struct ica_text_embedder *self, size_t n,
                                                      const char *const texts[], float *vectors,
                                                      struct ica_error *err)
{
    return self->ops->embed(self, n, texts, vectors, err);
}

static inline void ica_text_embedder_destroy(struct ica_text_embedder *self)
{
    if (self) {
        self->ops->destroy(self);
    }
}

#endif
