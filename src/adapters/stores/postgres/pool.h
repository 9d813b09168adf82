/* SPDX-License-Identifier: Apache-2.0 */
/* The connections to a store in PostgreSQL. They are opened on demand and replaced when lost. While
 * the server is unreachable, taking one waits for a restart for a few seconds, and from then on
 * fails at once with ICA_EBUSY. */
#ifndef ICA_ADAPTERS_STORES_POSTGRES_POOL_H
#define ICA_ADAPTERS_STORES_POSTGRES_POOL_H

#include "support/sql/pool.h"

/* Further threads wait. One that holds a connection always gets another. */
#define ICA_POSTGRES_MAX_CONNECTIONS 16

/* Connect to the database at `url` (copied), and create or upgrade its tables. ICA_EINVALID (the
 * URL), ICA_EUNAVAILABLE (the connection, or a newer format), or as the database fails. */
enum ica_status ica_postgres_pool_open(struct ica_sql_pool **out, const char *url,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Its URL, for a connection outside the pool. It may contain a password. */
const char *ica_postgres_pool_url(const struct ica_sql_pool *pool);

#endif
