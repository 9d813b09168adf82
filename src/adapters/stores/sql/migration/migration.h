/* SPDX-License-Identifier: Apache-2.0 */
/* The migration port between two SQL stores of any dialect. */
#ifndef ICA_ADAPTERS_STORES_SQL_MIGRATION_MIGRATION_H
#define ICA_ADAPTERS_STORES_SQL_MIGRATION_MIGRATION_H

#include "ports/blob_store.h"
#include "ports/key_store.h"
#include "ports/store_copy.h"
#include "support/sql/database.h"

/* All borrowed. */
struct ica_sql_store_parts {
    const struct ica_database *database; /* outside a transaction */
    struct ica_blob_store *blobs;
    bool offloads_previews; /* previews go in `blobs`, with only their hashes in the database */
    struct ica_key_store *keys;
};

/* Fill in the numbers of collections and images. ICA_ENOTFOUND (there are none), ICA_ECORRUPT (the
 * store is an unfinished copy). */
enum ica_status ica_sql_inspect_source(const struct ica_database *database,
                                       struct ica_migration_summary *summary,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* `from` must have been inspected. ICA_EINVALID (the target has collections), ICA_ECONFLICT (it has
 * another key with the same id), ICA_ECORRUPT (the copy differs from the source; or the source
 * lacks files, and the rest was migrated), ICA_ECANCELLED, and what the stores fail with. */
enum ica_status ica_sql_migrate(const struct ica_sql_store_parts *from,
                                const struct ica_sql_store_parts *to,
                                const struct ica_monitor *monitor,
                                struct ica_migration_summary *summary,
                                struct ica_error *err) ICA_MUST_CHECK;

#endif
