/* SPDX-License-Identifier: Apache-2.0 */
/* Port: vector index. An approximate nearest-neighbour index over the embeddings of a vector store.
 * It is derived data that is updated in the background; searches also find what it lacks so far.
 * Thread-safe; several processes may use and update it. */
#ifndef ICA_PORTS_VECTOR_INDEX_H
#define ICA_PORTS_VECTOR_INDEX_H

#include <stdatomic.h>

#include "ports/vector_store.h"

/* A smaller collection is not indexed: an exact scan is about as fast. */
#define ICA_MIN_INDEXED_IMAGES 5000

/* Both fail like the collection store. */
struct ica_vector_index_ops {
    /* Visit, once each and in any order, embeddings among which the best ones of the query probably
     * are. At least `query->limit` of them pass its filter, if that many exist; others may not.
     * `*is_indexed` is false, and nothing is visited, if the caller has to scan the collection. */
    enum ica_status (*candidates)(struct ica_vector_index *self, const char *id,
                                  const struct ica_model *model,
                                  const struct ica_vector_query *query, ica_visit_vector *visit,
                                  void *context, bool *is_indexed, struct ica_error *err);

    /* Index the model's new embeddings in all collections, and drop what is obsolete. This can take
     * minutes and blocks neither searches nor writers. ICA_ECANCELLED soon after `*stop` is true.
     */
    enum ica_status (*update)(struct ica_vector_index *self, const struct ica_model *model,
                              const atomic_bool *stop, struct ica_error *err);

    /* Releases everything, `self` included. */
    void (*destroy)(struct ica_vector_index *self);
};

struct ica_vector_index {
    const struct ica_vector_index_ops *ops;
};

static inline void ica_vector_index_destroy(struct ica_vector_index *self)
{
    if (self) {
        self->ops->destroy(self);
    }
}

#endif
