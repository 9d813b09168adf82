/* SPDX-License-Identifier: Apache-2.0 */
/* The store of derived results in the database of collections. */
#ifndef ICA_ADAPTERS_STORES_SQL_COLLECTIONS_DERIVED_STORE_H
#define ICA_ADAPTERS_STORES_SQL_COLLECTIONS_DERIVED_STORE_H

#include "ports/derived_store.h"
#include "support/sql/pool.h"

struct ica_sql_derived_store {
    struct ica_derived_store base;
    struct ica_sql_pool *pool; /* borrowed */
};

void ica_sql_derived_store_init(struct ica_sql_derived_store *store, struct ica_sql_pool *pool);

#endif
