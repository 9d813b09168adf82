/* SPDX-License-Identifier: Apache-2.0 */
/* Opens the stores of log-ins, quotas and idempotency keys on a disposable SQLite file. */
#include "adapters/stores/sqlite/server_state/server_state.h"

#include "adapters/stores/sql/server_state/server_state.h"
#include "adapters/stores/sqlite/server_state/state_pool.h"

#define N_STORES 3

/* Each store has its own connection, so that looking up a log-in does not wait for another store's
 * write. */
enum ica_status ica_sqlite_server_state_open(struct ica_server_state *out, const char *path,
                                             struct ica_clock *clock, struct ica_error *err)
{
    struct ica_state_database states[N_STORES] = {0};
    enum ica_status status = ICA_OK;
    *out = (struct ica_server_state){0};
    if (path) {
        ica_state_discard_damaged(path);
    }
    for (size_t i = 0; i < N_STORES && !status; i++) {
        states[i] =
            (struct ica_state_database){.clock = clock, .fall_back = ica_state_pool_fall_back};
        status = ica_state_pool_open(&states[i].pool, path, err);
    }
    status = status ? status : ica_sql_login_store_open(&out->logins, &states[0], err);
    status = status ? status : ica_sql_quota_store_open(&out->quotas, &states[1], err);
    status = status ? status : ica_sql_idempotency_store_open(&out->idempotency, &states[2], err);
    for (size_t i = 0; i < N_STORES; i++) {
        ica_pool_release(states[i].pool);
    }
    return status;
}
