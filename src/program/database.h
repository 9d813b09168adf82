/* SPDX-License-Identifier: Apache-2.0 */
/* A store on a database server, which --collections names by a URL. */
#ifndef ICA_PROGRAM_DATABASE_H
#define ICA_PROGRAM_DATABASE_H

#include "ports/collection_store.h"
#include "ports/event_log.h"
#include "ports/key_store.h"
#include "support/sql/pool.h"

/* Whether `location` is a URL, of any scheme, rather than a folder. A URL may contain a password,
 * so messages use the pool's `path` instead. */
bool ica_is_database_url(const char *location);

/* ICA_EINVALID unless it is a PostgreSQL URL and the program was built with libpq. */
enum ica_status ica_check_database_url(const char *url, struct ica_error *err) ICA_MUST_CHECK;

/* Connect, and create or upgrade the tables. The caller releases the pool, which has
 * `n_connections`; 0 means the default. */
enum ica_status ica_open_database(struct ica_sql_pool **out, const char *url, size_t n_connections,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Connect without writing anything. Fails with ICA_ENOTFOUND (no tables) or ICA_EUNAVAILABLE (they
 * need an upgrade). */
enum ica_status ica_open_existing_database(struct ica_sql_pool **out, const char *url,
                                           struct ica_error *err) ICA_MUST_CHECK;

enum ica_status ica_open_database_collections(struct ica_collection_store **out,
                                              struct ica_sql_pool *pool,
                                              struct ica_error *err) ICA_MUST_CHECK;

enum ica_status ica_open_database_events(struct ica_event_log **out, struct ica_sql_pool *pool,
                                         struct ica_error *err) ICA_MUST_CHECK;
enum ica_status ica_open_database_keys(struct ica_key_store **out, struct ica_sql_pool *pool,
                                       struct ica_error *err) ICA_MUST_CHECK;

#endif
