/* SPDX-License-Identifier: Apache-2.0 */
/* The SQL stores that need PostgreSQL-specific code. */
#ifndef ICA_ADAPTERS_STORES_POSTGRES_STORES_H
#define ICA_ADAPTERS_STORES_POSTGRES_STORES_H

#include "ports/collection_store.h"
#include "support/sql/pool.h"

/* Keeps a reference to `pool`, which must be a PostgreSQL pool. Fails with ICA_ENOMEM. */
enum ica_status ica_postgres_collection_store_open(struct ica_collection_store **out,
                                                   struct ica_sql_pool *pool,
                                                   struct ica_error *err) ICA_MUST_CHECK;

#endif
