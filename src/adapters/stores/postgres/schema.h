/* SPDX-License-Identifier: Apache-2.0 */
/* Bringing a database to the format that this program knows (tables.h). */
#ifndef ICA_ADAPTERS_STORES_POSTGRES_SCHEMA_H
#define ICA_ADAPTERS_STORES_POSTGRES_SCHEMA_H

#include "support/sql/database.h"

/* The database's format; 0 if it has no store yet. ICA_EUNAVAILABLE if a newer version of the
 * program wrote it. */
enum ica_status ica_postgres_read_format(const struct ica_database *database, int *format,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* Apply the missing migrations in one transaction. Of several processes that start together, one
 * does it and the others wait. Also ICA_ECORRUPT if another program's tables are in the way. */
enum ica_status ica_postgres_migrate(const struct ica_database *database,
                                     struct ica_error *err) ICA_MUST_CHECK;

#endif
