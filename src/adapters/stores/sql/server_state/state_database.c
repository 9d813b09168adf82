/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/stores/sql/server_state/state_database.h"

#include <stdio.h>

#include "adapters/stores/sql/coordination.h"
#include "base/memory.h"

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

static void bind(struct ica_statement *statement, const struct ica_state_query *query, double now_s)
{
    for (int i = 0; i < (int)ICA_ARRAY_LEN(query->texts); i++) {
        ica_bind_text(statement, i + 1, query->texts[i]);
    }
    ica_bind_double(statement, 6, query->number);
    ica_bind_double(statement, 7, now_s);
    if (query->blob) {
        ica_bind_blob(statement, 8, query->blob->data, query->blob->size);
    }
}

enum ica_status ica_state_step(const struct ica_state_transaction *transaction,
                               const struct ica_state_query *query, struct ica_error *err)
{
    struct ica_statement *statement = NULL;
    bool row = false;
    enum ica_status status =
        ica_database_prepare(transaction->database, query->sql, &statement, err);
    if (!status) {
        bind(statement, query, transaction->now_s);
        status = ica_database_step(transaction->database, statement, &row, err);
    }
    if (row && query->read) {
        status = query->read(statement, query->out, err);
    }
    ica_statement_free(statement);
    return status;
}

enum ica_status ica_state_read(const struct ica_state_database *state,
                               const struct ica_state_query *query, struct ica_error *err)
{
    struct ica_state_transaction transaction = {0};
    enum ica_status status =
        ica_pool_take(state->pool, ICA_CONNECTION_READ, &transaction.database, err);
    status = status ? status : read_clock(state, &transaction, err);
    status = status ? status : ica_state_step(&transaction, query, err);
    return ica_pool_give_back(state->pool, transaction.database, status);
}

struct writing {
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

static enum ica_status write_within(const struct ica_database *database, void *context,
                                    struct ica_error *err)
{
    const struct writing *writing = context;
    struct ica_state_transaction transaction = {.database = database};
    enum ica_status status = lock_briefly(database, writing->lock, err);
    status = status ? status : read_clock(writing->state, &transaction, err);
    return status ? status : writing->body(&transaction, writing->context, err);
}

enum ica_status ica_state_write(const struct ica_state_database *state, const char *lock,
                                ica_state_body *body, void *context, struct ica_error *err)
{
    struct writing writing = {state, lock, body, context};
    struct ica_error cause = {0};
    if (state->fall_back) {
        if (!ica_pool_write(state->pool, write_within, &writing, &cause)) {
            return ICA_OK;
        }
        enum ica_status status = state->fall_back(state->pool, &cause, err);
        if (status) {
            return status;
        }
    }
    return ica_pool_write(state->pool, write_within, &writing, err);
}

static enum ica_status run_query(const struct ica_state_transaction *transaction, void *query,
                                 struct ica_error *err)
{
    return ica_state_step(transaction, query, err);
}

enum ica_status ica_state_run(const struct ica_state_database *state, const char *lock,
                              const struct ica_state_query *query, struct ica_error *err)
{
    struct ica_state_query copy = *query;
    struct writing writing = {state, lock, run_query, &copy};
    return ica_pool_write(state->pool, write_within, &writing, err);
}
