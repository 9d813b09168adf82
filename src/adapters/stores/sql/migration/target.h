/* SPDX-License-Identifier: Apache-2.0 */
/* The target of a migration. While it is incomplete, its table `collections` has another name. So
 * no other process can use it, not even one that was already running, and all its rows are known to
 * be copies. */
#ifndef ICA_ADAPTERS_STORES_SQL_MIGRATION_TARGET_H
#define ICA_ADAPTERS_STORES_SQL_MIGRATION_TARGET_H

#include "support/sql/database.h"

#define ICA_MIGRATING_COLLECTIONS "migrating_collections"

/* ICA_ECORRUPT if the database is the target of an unfinished migration. */
enum ica_status ica_migration_check_finished(const struct ica_database *database,
                                             struct ica_error *err) ICA_MUST_CHECK;

/* ICA_EINVALID unless the store is empty or such a target. */
enum ica_status ica_migration_check_target(const struct ica_database *database,
                                           struct ica_error *err) ICA_MUST_CHECK;

/* The following belong in a write transaction. */

/* Mark an empty store as incomplete, unless it is so already. ICA_EINVALID: it has collections. */
enum ica_status ica_migration_target_claim(const struct ica_database *database, bool *is_resumed,
                                           struct ica_error *err) ICA_MUST_CHECK;

/* Delete the rows that were copied. */
enum ica_status ica_migration_target_clear(const struct ica_database *database,
                                           struct ica_error *err) ICA_MUST_CHECK;

/* Make the store usable. */
enum ica_status ica_migration_target_publish(const struct ica_database *database,
                                             struct ica_error *err) ICA_MUST_CHECK;

#endif
