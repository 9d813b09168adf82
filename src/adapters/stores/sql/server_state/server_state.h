/* SPDX-License-Identifier: Apache-2.0 */
/* Log-ins, quotas and idempotency keys in a SQL database. */
#ifndef ICA_ADAPTERS_STORES_SQL_SERVER_STATE_SERVER_STATE_H
#define ICA_ADAPTERS_STORES_SQL_SERVER_STATE_SERVER_STATE_H

#include "ports/clock.h"
#include "ports/server_state.h"
#include "support/sql/pool.h"

/* Short, because the server's network thread updates request quotas. */
#define ICA_STATE_LOCK_TIMEOUT_MS 2000

struct ica_state_database {
    struct ica_sql_pool *pool;
    struct ica_clock *clock; /* borrowed; NULL: the database's */
    /* After a write has failed with `cause`: ICA_OK if the pool has moved to another database,
     * where the write is repeated. May be NULL. */
    enum ica_status (*fall_back)(struct ica_sql_pool *pool, const struct ica_error *cause,
                                 struct ica_error *err);
};

/* Each store keeps a reference to the pool. `*out` is set, unless memory is short, and is to be
 * destroyed whatever is returned. */
enum ica_status ica_sql_login_store_open(struct ica_login_store **out,
                                         const struct ica_state_database *state,
                                         struct ica_error *err) ICA_MUST_CHECK;
enum ica_status ica_sql_quota_store_open(struct ica_quota_store **out,
                                         const struct ica_state_database *state,
                                         struct ica_error *err) ICA_MUST_CHECK;
enum ica_status ica_sql_idempotency_store_open(struct ica_idempotency_store **out,
                                               const struct ica_state_database *state,
                                               struct ica_error *err) ICA_MUST_CHECK;

/* All three on one pool. To be closed whatever is returned. */
enum ica_status ica_sql_server_state_open(struct ica_server_state *out, struct ica_sql_pool *pool,
                                          struct ica_clock *clock,
                                          struct ica_error *err) ICA_MUST_CHECK;

#endif
