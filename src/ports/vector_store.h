/* SPDX-License-Identifier: Apache-2.0 */
/* Port: vector store. The embeddings of a collection's images, keyed by image and model.
 *
 * An image can have embeddings of several models; it loses all of them when its content changes.
 * Reads skip images whose file is gone, and embeddings of another length than the model has now.
 * Thread-safe; several processes may use one store. A visitor must not call the store. */
#ifndef ICA_PORTS_VECTOR_STORE_H
#define ICA_PORTS_VECTOR_STORE_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/model.h"
#include "domain/vectors/vector_matrix.h"
#include "ports/feature_cache.h"

struct ica_vector_entry {
    int64_t image;
    /* Borrowed. Its `sha256` names the content that was embedded. */
    const struct ica_image_features *features;
};

struct ica_vector_query {
    const float *vector; /* unit vector of model.dim floats */
    size_t limit;
    double threshold;     /* the lowest score, -1 to 1 */
    const int64_t *among; /* the filter: numbers of images, ascending; NULL: all images */
    size_t n_among;
    struct ica_parallel *parallel; /* may be NULL */
};

struct ica_vector_hit {
    int64_t image;
    double score; /* cosine, -1 to 1 */
};

/* For sorting hits: best first, equal scores by number. */
static inline int ica_vector_hit_compare(const void *a, const void *b)
{
    const struct ica_vector_hit *left = a;
    const struct ica_vector_hit *right = b;
    if (left->score != right->score) {
        return left->score > right->score ? -1 : 1;
    }
    return (left->image > right->image) - (left->image < right->image);
}

/* Arguments are borrowed for the call. A failure ends the visit and is returned. */
typedef enum ica_status ica_visit_vector(void *context, int64_t image, const float *vector,
                                         struct ica_error *err);
typedef enum ica_status ica_visit_model(void *context, const char *name, const char *version,
                                        const char *weights_sha256, struct ica_error *err);

struct ica_vector_index;
struct ica_vector_store;

/* `id` names a collection; to reads, an unknown one is empty. All fail like the collection store.
 */
struct ica_vector_store_ops {
    /* Add or replace embeddings of existing images, all or none. (New images get theirs in the
     * collection store's change.) The collection keeps its revision. ICA_ECONFLICT: an image is
     * missing or has other content now. */
    enum ica_status (*put)(struct ica_vector_store *self, const char *id,
                           const struct ica_model *model, const struct ica_vector_entry entries[],
                           size_t n, struct ica_error *err);

    /* Visit the embeddings as they were put, by number: those of the `n` images `which`, ascending,
     * or all if that is NULL. */
    enum ica_status (*scan)(struct ica_vector_store *self, const char *id,
                            const struct ica_model *model, const int64_t which[], size_t n,
                            ica_visit_vector *visit, void *context, struct ica_error *err);

    /* Put the `query->limit` best images into `hits`, best first; equal scores go by number.
     * With an index, a few of the best may be missed; the scores are exact. */
    enum ica_status (*nearest)(struct ica_vector_store *self, const char *id,
                               const struct ica_model *model, const struct ica_vector_query *query,
                               struct ica_vector_hit hits[], size_t *n, struct ica_error *err);

    /* All embeddings in memory, to be released. The store caches the last two matrices, and
     * reads only the rows that have changed since. */
    enum ica_status (*matrix)(struct ica_vector_store *self, const char *id,
                              const struct ica_model *model, struct ica_vector_matrix **out,
                              struct ica_error *err);

    /* The same embeddings as two matrices without an image in common, both to be released. While
     * embeddings are only being added, this does not copy the large one each time. */
    enum ica_status (*parts)(struct ica_vector_store *self, const char *id,
                             const struct ica_model *model, struct ica_vector_matrix *out[2],
                             struct ica_error *err);

    /* The models that have embedded images of the collection, by name. */
    enum ica_status (*models)(struct ica_vector_store *self, const char *id, ica_visit_model *visit,
                              void *context, struct ica_error *err);
};

/* Owned by its collection store. */
struct ica_vector_store {
    const struct ica_vector_store_ops *ops;
    struct ica_vector_index *index; /* owned (vector_index.h); NULL: searches are exact scans */
};

#endif
