/* SPDX-License-Identifier: Apache-2.0 */
/* Tracks rate limits in SQL, so that all servers of a store share them. */
#include <stdlib.h>

#include "adapters/stores/sql/server_state/state_database.h"
#include "domain/access/access_key.h"

struct quota_store {
    struct ica_quota_store base;
    struct ica_state_database state;
};

struct take_args {
    const struct ica_quota *quota;
    double wait_s;
};

static enum ica_status read_rate_limit(void *out, struct ica_statement *row, struct ica_error *err)
{
    (void)err;
    ((struct ica_rate_limit *)out)->full_at_s = ica_column_double(row, 0);
    return ICA_OK;
}

static enum ica_status take_in_transaction(const struct ica_state_transaction *transaction,
                                           void *context, struct ica_error *err)
{
    struct take_args *take_args = context;
    const struct ica_quota *quota = take_args->quota;
    struct ica_rate_limit rate_limit = {0};
    /* The cap matters when the system's clock was set back. */
    const struct ica_sql select = {
        "SELECT CASE WHEN refilled < ?7 + ?3 THEN refilled ELSE ?7 + ?3 END"
        " FROM quotas WHERE key = ?1 AND unit = ?2",
        {ICA_AS_TEXT(quota->key), ICA_AS_TEXT(quota->unit), ICA_AS_DOUBLE(quota->period_s)}};
    enum ica_status status = ica_state_step(transaction, select, read_rate_limit, &rate_limit, err);
    take_args->wait_s =
        ica_rate_limit_take(&rate_limit, quota->max, quota->period_s, transaction->now_s);
    const struct ica_sql update = {
        "INSERT INTO quotas VALUES (?1, ?2, ?3)"
        " ON CONFLICT (key, unit) DO UPDATE SET refilled = ?3 WHERE quotas.refilled != ?3",
        {ICA_AS_TEXT(quota->key), ICA_AS_TEXT(quota->unit), ICA_AS_DOUBLE(rate_limit.full_at_s)}};
    /* The network thread must not wait for the disk. A crash forgets the last few requests. */
    if (!status && ica_database_dialect(transaction->database) == ICA_SQL_POSTGRES) {
        status = ica_database_run(transaction->database, "SET LOCAL synchronous_commit = off", err);
    }
    return status ? status : ica_state_step(transaction, update, NULL, NULL, err);
}

static enum ica_status take(struct ica_quota_store *self, const struct ica_quota *quota,
                            double *wait_s, struct ica_error *err)
{
    struct quota_store *store = (struct quota_store *)self;
    struct take_args take_args = {.quota = quota};
    enum ica_status status = quota->max ? ica_state_write(&store->state, quota->key,
                                                          take_in_transaction, &take_args, err)
                                        : ICA_OK;
    *wait_s = status ? 0 : take_args.wait_s;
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
