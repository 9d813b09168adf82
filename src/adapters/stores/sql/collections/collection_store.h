/* SPDX-License-Identifier: Apache-2.0 */
/* The collection store port on a SQL database. */
#ifndef ICA_ADAPTERS_STORES_SQL_COLLECTIONS_COLLECTION_STORE_H
#define ICA_ADAPTERS_STORES_SQL_COLLECTIONS_COLLECTION_STORE_H

#include "ports/collection_store.h"
#include "support/sql/pool.h"

/* Delete a collection with all that is in it, outside a transaction. ICA_ENOTFOUND, or as the
 * database fails. */
typedef enum ica_status ica_collection_remover(const struct ica_database *database, const char *id,
                                               struct ica_error *err);

/* Run only the DELETE statement, inside or outside a transaction. */
enum ica_status ica_collection_delete(const struct ica_database *database, const char *id,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Keeps a reference to the pool. Without a `remover`, a collection is deleted in one transaction.
 * ICA_ENOMEM, ICA_ECORRUPT (an unfinished migration), or as the database fails. */
enum ica_status ica_sql_collection_store_open(struct ica_collection_store **out,
                                              struct ica_sql_pool *pool,
                                              ica_collection_remover *remover,
                                              struct ica_error *err) ICA_MUST_CHECK;

#endif
