/* SPDX-License-Identifier: Apache-2.0 */
/* The connections to a store in PostgreSQL. They are opened on demand, replaced when lost, and
 * closed when long unused. In the first seconds of an outage, taking one waits for the server to
 * restart; after that it tries once, and fails with ICA_EBUSY. */
#ifndef ICA_ADAPTERS_STORES_POSTGRES_POOL_H
#define ICA_ADAPTERS_STORES_POSTGRES_POOL_H

#include "support/sql/pool.h"

/* Connect to the database at `url` (copied), and create or upgrade its tables. ICA_EINVALID (the
 * URL), ICA_EUNAVAILABLE (the connection, or a newer format), or as the database fails. */
enum ica_status ica_postgres_pool_open(struct ica_sql_pool **out, const char *url,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Beyond `size` connections, or as many as the server accepts, threads wait for a free one. A
 * thread that holds a connection may exceed the size. Call before the pool is shared. */
void ica_postgres_pool_set_size(struct ica_sql_pool *pool, size_t size);

/* Its URL, for a connection outside the pool. It may contain a password. */
const char *ica_postgres_pool_url(const struct ica_sql_pool *pool);

#endif
