/* SPDX-License-Identifier: Apache-2.0 */
/* Opens SQLite database files, for writing or read-only. */
#ifndef ICA_ADAPTERS_STORES_SQLITE_CONNECTION_H
#define ICA_ADAPTERS_STORES_SQLITE_CONNECTION_H

#include "adapters/stores/sqlite/driver.h"

/* Open or create the file `database->path` with the tables of `database->schema`. An unwritable
 * file is opened read-only. Fails like ica_schema_prepare(). Close it even on failure. */
enum ica_status ica_database_open(struct ica_database *database,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Open the file as it is, whatever version of the schema it has; nothing is written. Fails like
 * ica_schema_recognise(). To be closed whatever is returned. */
enum ica_status ica_database_open_to_read(struct ica_database *database,
                                          struct ica_error *err) ICA_MUST_CHECK;

/* Like ica_database_open_to_read(), but views make an older schema look like the newest. Fails like
 * ica_schema_accept(). */
enum ica_status ica_database_open_as_newest(struct ica_database *database,
                                            struct ica_error *err) ICA_MUST_CHECK;

/* A further connection for reading a file that ica_database_open() has opened; it does not wait for
 * writers. To be closed whatever is returned. */
enum ica_status ica_database_reopen(struct ica_database *database,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Safe on a closed database. */
void ica_database_close(struct ica_database *database);

#endif
