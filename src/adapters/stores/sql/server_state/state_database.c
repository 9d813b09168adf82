/* SPDX-License-Identifier: Apache-2.0 */
/* Query and transaction helpers for the stores of log-ins, quotas and idempotency keys. */
#include "adapters/stores/sql/server_state/state_database.h"

#include <stdio.h>

#include "adapters/stores/sql/coordination.h"

#define TIME_VALUE 6 /* the index of ?7 */

struct ica_state_database ica_state_keep(const struct ica_state_database *state)
{
    (void)ica_pool_keep(state->pool);
    return *state;
}

static enum ica_status read_clock(const struct ica_state_database *state,
                                  struct ica_state_transaction *transaction, struct ica_error *err)
{
    int64_t now_ms = 0;
    enum ica_status status =
        state->clock ? ICA_OK : ica_sql_now_ms(transaction->database, &now_ms, err);
    transaction->now_s = state->clock ? ica_clock_now_s(state->clock) : (double)now_ms / 1000;
    return status;
}

enum ica_status ica_state_step(const struct ica_state_transaction *transaction, struct ica_sql sql,
                               ica_visit_row *visit, void *context, struct ica_error *err)
{
    sql.values[TIME_VALUE] = ICA_AS_DOUBLE(transaction->now_s);
    return ica_sql_run(transaction->database, &sql, visit, context, err);
}

enum ica_status ica_state_read(const struct ica_state_database *state, struct ica_sql sql,
                               char *out, size_t size, struct ica_error *err)
{
    struct ica_state_transaction transaction = {0};
    enum ica_status status =
        ica_pool_take(state->pool, ICA_CONNECTION_READ, &transaction.database, err);
    status = status ? status : read_clock(state, &transaction, err);
    sql.values[TIME_VALUE] = ICA_AS_DOUBLE(transaction.now_s);
    status = status ? status : ica_sql_text(transaction.database, &sql, out, size, err);
    return ica_pool_give_back(state->pool, transaction.database, status);
}

struct write_args {
    const struct ica_state_database *state;
    const char *lock;
    ica_state_body *body;
    void *context;
};

static enum ica_status lock_briefly(const struct ica_database *database, const char *name,
                                    struct ica_error *err)
{
    char sql[48];
    if (ica_database_dialect(database) != ICA_SQL_POSTGRES) {
        return ICA_OK;
    }
    (void)snprintf(sql, sizeof sql, "SET LOCAL lock_timeout = %d", ICA_STATE_LOCK_TIMEOUT_MS);
    enum ica_status status = ica_database_run(database, sql, err);
    return status ? status : ica_sql_lock_name(database, name, err);
}

static enum ica_status write_in_transaction(const struct ica_database *database, void *context,
                                            struct ica_error *err)
{
    const struct write_args *write_args = context;
    struct ica_state_transaction transaction = {.database = database};
    enum ica_status status = lock_briefly(database, write_args->lock, err);
    status = status ? status : read_clock(write_args->state, &transaction, err);
    return status ? status : write_args->body(&transaction, write_args->context, err);
}

enum ica_status ica_state_write(const struct ica_state_database *state, const char *lock,
                                ica_state_body *body, void *context, struct ica_error *err)
{
    struct write_args write_args = {state, lock, body, context};
    struct ica_error cause = {0};
    if (state->fall_back) {
        if (!ica_pool_write(state->pool, write_in_transaction, &write_args, &cause)) {
            return ICA_OK;
        }
        enum ica_status status = state->fall_back(state->pool, &cause, err);
        if (status) {
            return status;
        }
    }
    return ica_pool_write(state->pool, write_in_transaction, &write_args, err);
}

static enum ica_status run_query(const struct ica_state_transaction *transaction, void *sql,
                                 struct ica_error *err)
{
    return ica_state_step(transaction, *(struct ica_sql *)sql, NULL, NULL, err);
}

enum ica_status ica_state_run(const struct ica_state_database *state, const char *lock,
                              struct ica_sql sql, struct ica_error *err)
{
    struct write_args write_args = {state, lock, run_query, &sql};
    return ica_pool_write(state->pool, write_in_transaction, &write_args, err);
}
