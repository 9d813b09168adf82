/* SPDX-License-Identifier: Apache-2.0 */
/* Log-ins, quotas and idempotency keys in a SQLite file of their own. It is disposable: it is never
 * synced to disk or backed up, and is recreated when it is damaged. */
#ifndef ICA_ADAPTERS_STORES_SQLITE_SERVER_STATE_SERVER_STATE_H
#define ICA_ADAPTERS_STORES_SQLITE_SERVER_STATE_SERVER_STATE_H

#include "ports/clock.h"
#include "ports/server_state.h"

/* Open the three stores in the file `path`. If that is NULL or cannot be written, now or later,
 * they use an in-memory database, which other servers do not see. `clock` is borrowed; NULL means
 * the time of day. To be closed whatever is returned. ICA_EBUSY, ICA_ENOMEM. */
enum ica_status ica_sqlite_server_state_open(struct ica_server_state *out, const char *path,
                                             struct ica_clock *clock,
                                             struct ica_error *err) ICA_MUST_CHECK;

#endif
