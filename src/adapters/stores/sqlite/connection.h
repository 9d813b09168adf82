/* SPDX-License-Identifier: Apache-2.0 */
/* Opening the file of a database, whatever may be done with it. */
#ifndef ICA_ADAPTERS_STORES_SQLITE_CONNECTION_H
#define ICA_ADAPTERS_STORES_SQLITE_CONNECTION_H

#include "adapters/stores/sqlite/driver.h"

/* Open the file at `database->path` with the tables of `database->schema`, made if it is missing.
 * What may not be written is opened to be read. Fails like the schema (schema.h). To be closed
 * whatever is returned. */
enum ica_status ica_database_open(struct ica_database *database,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Open the file as it is, whatever version of the schema it has; nothing is written. Fails like
 * ica_schema_recognise(). To be closed whatever is returned. */
enum ica_status ica_database_open_to_read(struct ica_database *database,
                                          struct ica_error *err) ICA_MUST_CHECK;

/* The same, but an older version is read like the newest, through views. Fails like
 * ica_schema_accept(). */
enum ica_status ica_database_open_as_newest(struct ica_database *database,
                                            struct ica_error *err) ICA_MUST_CHECK;

/* A further connection for reading a file that ica_database_open() has opened; it does not wait for
 * writers. To be closed whatever is returned. */
enum ica_status ica_database_reopen(struct ica_database *database,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Accepts one that is closed. */
void ica_database_close(struct ica_database *database);

#endif
