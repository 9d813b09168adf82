/* SPDX-License-Identifier: Apache-2.0 */
/* A large collection of synthetic embeddings in PostgreSQL, for the vector index's test and
 * benchmark. Topics contain clusters of unequal size; the cosine is about 0.7 within a cluster, 0.3
 * within a topic and 0 otherwise. */
#ifndef ICA_TESTS_SUPPORT_CLUSTERED_COLLECTION_H
#define ICA_TESTS_SUPPORT_CLUSTERED_COLLECTION_H

#include "domain/model.h"
#include "ports/collection_store.h"
#include "support/sql/pool.h"

struct test_clustered {
    const char *id;
    const struct ica_model *model; /* has no classes */
    size_t n_images;
};

/* The embedding of an image, of length one. Numbers above `n_images` give unseen queries. */
void test_clustered_vector(const struct test_clustered *collection, int64_t number, float *out);

/* Create the collection with images 1 to `n_images`, whose content is "original". The rows are
 * inserted in bulk, bypassing the store. */
enum ica_status test_clustered_load(const struct test_clustered *collection,
                                    struct ica_collection_store *store, struct ica_sql_pool *pool,
                                    struct ica_error *err) ICA_MUST_CHECK;

#endif
