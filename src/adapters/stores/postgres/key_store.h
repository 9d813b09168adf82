/* SPDX-License-Identifier: Apache-2.0 */
/* The key store port in PostgreSQL, where all servers of the store see the same keys. */
#ifndef ICA_ADAPTERS_STORES_POSTGRES_KEY_STORE_H
#define ICA_ADAPTERS_STORES_POSTGRES_KEY_STORE_H

#include "ports/key_store.h"
#include "support/sql/pool.h"

/* Keeps a reference to the pool. ICA_ENOMEM. */
enum ica_status ica_postgres_key_store_open(struct ica_key_store **out, struct ica_sql_pool *pool,
                                            struct ica_error *err) ICA_MUST_CHECK;

#endif
