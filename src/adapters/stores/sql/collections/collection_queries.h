/* SPDX-License-Identifier: Apache-2.0 */
/* The queries of the collection store: each set is a read transaction on a pooled connection. */
#ifndef ICA_ADAPTERS_STORES_SQL_COLLECTIONS_COLLECTION_QUERIES_H
#define ICA_ADAPTERS_STORES_SQL_COLLECTIONS_COLLECTION_QUERIES_H

#include "ports/collection_queries.h"
#include "support/sql/pool.h"

/* Borrows the pool. ICA_ENOTFOUND, and what the store fails with. */
enum ica_status ica_sql_queries_open(struct ica_collection_queries **out, struct ica_sql_pool *pool,
                                     const char *id, struct ica_error *err) ICA_MUST_CHECK;

#endif
