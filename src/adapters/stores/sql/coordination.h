/* SPDX-License-Identifier: Apache-2.0 */
/* The database's clock and advisory locks, which coordinate the processes that share it. */
#ifndef ICA_ADAPTERS_STORES_SQL_COORDINATION_H
#define ICA_ADAPTERS_STORES_SQL_COORDINATION_H

#include "support/sql/database.h"

/* ---- Clock ---- */

/* The database's clock. Leases use it, because the clocks of several machines differ. */

/* Milliseconds since the epoch. */
enum ica_status ica_sql_now_ms(const struct ica_database *database, int64_t *out,
                               struct ica_error *err) ICA_MUST_CHECK;

/* ---- Locking ---- */

/* Locks, which only PostgreSQL needs: a write transaction of SQLite locks everything.
 *
 * A transaction that may wait takes its locks in this order: a collection, its jobs, their batches.
 */

/* A statement made of literals, with the locking clause `lock` where the dialect has one. */
#define ICA_SQL_LOCKING(database, before, lock, after)                                             \
    ica_database_choose(database, before after, before " " lock after)

/* Keep out all other transactions that lock the same name, until this one ends. */
enum ica_status ica_sql_lock_name(const struct ica_database *database, const char *name,
                                  struct ica_error *err) ICA_MUST_CHECK;

#endif
