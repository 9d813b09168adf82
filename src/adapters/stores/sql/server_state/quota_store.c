/* SPDX-License-Identifier: Apache-2.0 */
/* The quota store port in the server state. */
#include <stdlib.h>

#include "adapters/stores/sql/server_state/state_database.h"
#include "domain/access/access_key.h"

struct quota_store {
    struct ica_quota_store base;
    struct ica_state_database state;
};

struct taking {
    const struct ica_quota *quota;
    double wait_s;
};

static enum ica_status read_rate_limit(struct ica_statement *row, void *out, struct ica_error *err)
{
    (void)err;
    ((struct ica_rate_limit *)out)->full_at_s = ica_column_double(row, 0);
    return ICA_OK;
}

static enum ica_status take_within(const struct ica_state_transaction *transaction, void *context,
                                   struct ica_error *err)
{
    struct taking *taking = context;
    const struct ica_quota *quota = taking->quota;
    struct ica_rate_limit rate_limit = {0};
    /* The cap matters when the system's clock was set back. */
    const struct ica_state_query select = {
        .sql = "SELECT CASE WHEN refilled < ?7 + ?6 THEN refilled ELSE ?7 + ?6 END"
               " FROM quotas WHERE key = ?1 AND unit = ?2",
        .texts = {quota->key, quota->unit},
        .number = quota->period_s,
        .read = read_rate_limit,
        .out = &rate_limit,
    };
    enum ica_status status = ica_state_step(transaction, &select, err);
    taking->wait_s =
        ica_rate_limit_take(&rate_limit, quota->max, quota->period_s, transaction->now_s);
    const struct ica_state_query update = {
        .sql = "INSERT INTO quotas VALUES (?1, ?2, ?6)"
               " ON CONFLICT (key, unit) DO UPDATE SET refilled = ?6 WHERE quotas.refilled != ?6",
        .texts = {quota->key, quota->unit},
        .number = rate_limit.full_at_s,
    };
    /* The network thread must not wait for the disk. A crash forgets the last few requests. */
    if (!status && ica_database_dialect(transaction->database) == ICA_SQL_POSTGRES) {
        status = ica_database_run(transaction->database, "SET LOCAL synchronous_commit = off", err);
    }
    return status ? status : ica_state_step(transaction, &update, err);
}

static enum ica_status take(struct ica_quota_store *self, const struct ica_quota *quota,
                            double *wait_s, struct ica_error *err)
{
    struct quota_store *store = (struct quota_store *)self;
    struct taking taking = {.quota = quota};
    enum ica_status status =
        quota->max ? ica_state_write(&store->state, quota->key, take_within, &taking, err) : ICA_OK;
    *wait_s = status ? 0 : taking.wait_s;
    return status;
}

static void destroy(struct ica_quota_store *self)
{
    ica_pool_release(((struct quota_store *)self)->state.pool);
    free(self);
}

static const struct ica_quota_store_ops ops = {.take = take, .destroy = destroy};

enum ica_status ica_sql_quota_store_open(struct ica_quota_store **out,
                                         const struct ica_state_database *state,
                                         struct ica_error *err)
{
    struct quota_store *store = calloc(1, sizeof *store);
    if (!store) {
        return ica_error_nomem(err, "the quotas");
    }
    store->base.ops = &ops;
    *out = &store->base;
    store->state = ica_state_keep(state);
    return ICA_OK;
}
