/* SPDX-License-Identifier: Apache-2.0 */
/* One connection to the file of the server state, as a pool. */
#ifndef ICA_ADAPTERS_STORES_SQLITE_SERVER_STATE_STATE_POOL_H
#define ICA_ADAPTERS_STORES_SQLITE_SERVER_STATE_STATE_POOL_H

#include "support/sql/pool.h"

/* Remove the file at `path` if it is damaged. */
void ica_state_discard_damaged(const char *path);

/* See ica_sqlite_server_state_open(). To be released whatever is returned. */
enum ica_status ica_state_pool_open(struct ica_sql_pool **out, const char *path,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Move to memory if `cause` is a full, read-only or damaged file; else fail with it. */
enum ica_status ica_state_pool_fall_back(struct ica_sql_pool *self, const struct ica_error *cause,
                                         struct ica_error *err) ICA_MUST_CHECK;

#endif
