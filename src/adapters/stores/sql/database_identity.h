/* SPDX-License-Identifier: Apache-2.0 */
/* An identity that distinguishes a database from its copies. It cannot come from the tables, which
 * are copied too. */
#ifndef ICA_ADAPTERS_STORES_SQL_DATABASE_IDENTITY_H
#define ICA_ADAPTERS_STORES_SQL_DATABASE_IDENTITY_H

#include "support/sql/database.h"

#define ICA_DATABASE_IDENTITY_SIZE 1024

/* One line without a password. It survives restarts, and changes when the database is copied,
 * restored, moved, or replaced by a replica. Fails like the database. */
enum ica_status ica_sql_database_identity(const struct ica_database *database,
                                          char out[ICA_DATABASE_IDENTITY_SIZE],
                                          struct ica_error *err) ICA_MUST_CHECK;

#endif
