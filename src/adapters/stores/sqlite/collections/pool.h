/* SPDX-License-Identifier: Apache-2.0 */
/* The connections to a store of collections: one for writing, which threads take turns to use, and
 * as many for reading as are needed at a time. */
#ifndef ICA_ADAPTERS_STORES_SQLITE_COLLECTIONS_POOL_H
#define ICA_ADAPTERS_STORES_SQLITE_COLLECTIONS_POOL_H

#include "support/sql/pool.h"

/* Opens and fails like ica_sqlite_collection_store_open(). */
enum ica_status ica_sqlite_pool_open(struct ica_sql_pool **out, const char *path,
                                     struct ica_error *err) ICA_MUST_CHECK;

bool ica_sqlite_pool_is_read_only(const struct ica_sql_pool *self);

#endif
