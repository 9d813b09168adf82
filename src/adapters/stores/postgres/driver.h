/* SPDX-License-Identifier: Apache-2.0 */
/* The SQL driver for PostgreSQL, over libpq.
 *
 * A parameter has the type that it was bound with: bigint, boolean, float8, text or bytea. The
 * server infers the type of an unbound one. Invalid UTF-8 in a text becomes U+FFFD. */
#ifndef ICA_ADAPTERS_STORES_POSTGRES_DRIVER_H
#define ICA_ADAPTERS_STORES_POSTGRES_DRIVER_H

#include "support/sql/driver.h"

extern const struct ica_sql_driver ica_postgres_driver;

/* Bind a value in the binary format of the type that the statement casts it to. Borrowed. */
void ica_postgres_bind_binary(struct ica_statement *statement, int parameter, const void *bytes,
                              size_t size);

#endif
