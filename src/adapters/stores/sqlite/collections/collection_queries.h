/* SPDX-License-Identifier: Apache-2.0 */
/* The queries of the collection store: each set is a read transaction on a pooled connection. */
#ifndef ICA_ADAPTERS_STORES_SQLITE_COLLECTIONS_COLLECTION_QUERIES_H
#define ICA_ADAPTERS_STORES_SQLITE_COLLECTIONS_COLLECTION_QUERIES_H

#include "adapters/stores/sqlite/collections/read_pool.h"
#include "ports/collection_queries.h"

/* Borrows the pool. ICA_ENOTFOUND, and what the store fails with. */
enum ica_status ica_sqlite_queries_open(struct ica_collection_queries **out,
                                        struct ica_read_pool *pool, const char *id,
                                        struct ica_error *err) ICA_MUST_CHECK;

#endif
