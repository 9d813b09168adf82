/* SPDX-License-Identifier: Apache-2.0 */
/* What the stores of server_state.h share. */
#ifndef ICA_ADAPTERS_STORES_SQL_SERVER_STATE_STATE_DATABASE_H
#define ICA_ADAPTERS_STORES_SQL_SERVER_STATE_STATE_DATABASE_H

#include "adapters/stores/sql/server_state/server_state.h"
#include "support/sql/rows.h"

/* A transaction. Its statements get the time in seconds as ?7. */
struct ica_state_transaction {
    const struct ica_database *database;
    double now_s;
};

typedef enum ica_status ica_state_body(const struct ica_state_transaction *transaction,
                                       void *context, struct ica_error *err);

/* Run one SELECT, as ica_sql_text() does. */
enum ica_status ica_state_read(const struct ica_state_database *state, struct ica_sql sql,
                               char *out, size_t size, struct ica_error *err) ICA_MUST_CHECK;

/* Run `body` in a write transaction, which excludes all others that name the same `lock`. It may
 * run more than once. */
enum ica_status ica_state_write(const struct ica_state_database *state, const char *lock,
                                ica_state_body *body, void *context,
                                struct ica_error *err) ICA_MUST_CHECK;

/* Like ica_state_write() for one statement, but never falls back to another database. */
enum ica_status ica_state_run(const struct ica_state_database *state, const char *lock,
                              struct ica_sql sql, struct ica_error *err) ICA_MUST_CHECK;

/* Run one statement of a body, as ica_sql_run() does. */
enum ica_status ica_state_step(const struct ica_state_transaction *transaction, struct ica_sql sql,
                               ica_visit_row *visit, void *context,
                               struct ica_error *err) ICA_MUST_CHECK;

/* A copy with a reference of its own to the pool. */
struct ica_state_database ica_state_keep(const struct ica_state_database *state);

#endif
