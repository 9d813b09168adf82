/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/stores/sqlite/server_state/server_state.h"

#include "adapters/stores/sqlite/server_state/state_database.h"

enum ica_status ica_sqlite_server_state_open(struct ica_server_state *out, const char *path,
                                             struct ica_clock *clock, struct ica_error *err)
{
    *out = (struct ica_server_state){0};
    if (path) {
        ica_state_discard_damaged(path);
    }
    enum ica_status status = ica_sqlite_login_store_open(&out->logins, path, clock, err);
    status = status ? status : ica_sqlite_quota_store_open(&out->quotas, path, clock, err);
    return status ? status : ica_sqlite_idempotency_store_open(&out->idempotency, path, clock, err);
}
