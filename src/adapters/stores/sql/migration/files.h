/* SPDX-License-Identifier: Apache-2.0 */
/* The files of a migration: uploaded images, their sidecars, and previews. */
#ifndef ICA_ADAPTERS_STORES_SQL_MIGRATION_FILES_H
#define ICA_ADAPTERS_STORES_SQL_MIGRATION_FILES_H

#include "adapters/stores/sql/migration/migration.h"

/* Copy the files that the source's database needs and the target lacks, and read each back. Files
 * that the source has lost are logged and counted. The source must be in a read transaction. */
enum ica_status ica_migrate_files(const struct ica_sql_store_parts *from,
                                  const struct ica_sql_store_parts *to,
                                  const struct ica_monitor *monitor,
                                  struct ica_migration_summary *summary,
                                  struct ica_error *err) ICA_MUST_CHECK;

#endif
