/* SPDX-License-Identifier: Apache-2.0 */
/* The store of derived results in the database of collections. */
#ifndef ICA_ADAPTERS_STORES_SQLITE_COLLECTIONS_DERIVED_STORE_H
#define ICA_ADAPTERS_STORES_SQLITE_COLLECTIONS_DERIVED_STORE_H

#include "adapters/stores/sqlite/shared_connection.h"
#include "ports/derived_store.h"

struct ica_sqlite_derived_store {
    struct ica_derived_store base;
    struct ica_shared_connection connection;
};

void ica_sqlite_derived_store_init(struct ica_sqlite_derived_store *store,
                                   struct ica_shared_connection connection);

#endif
