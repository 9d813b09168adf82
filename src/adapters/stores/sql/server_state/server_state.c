/* SPDX-License-Identifier: Apache-2.0 */
/* Opens the SQL stores of the server's state: log-ins, quotas and idempotency keys. */
#include "adapters/stores/sql/server_state/server_state.h"

enum ica_status ica_sql_server_state_open(struct ica_server_state *out, struct ica_sql_pool *pool,
                                          struct ica_clock *clock, struct ica_error *err)
{
    const struct ica_state_database state = {.pool = pool, .clock = clock};
    *out = (struct ica_server_state){0};
    enum ica_status status = ica_sql_login_store_open(&out->logins, &state, err);
    status = status ? status : ica_sql_quota_store_open(&out->quotas, &state, err);
    return status ? status : ica_sql_idempotency_store_open(&out->idempotency, &state, err);
}
