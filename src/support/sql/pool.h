/* SPDX-License-Identifier: Apache-2.0 */
/* The connections to one database, which a store borrows for each call. Thread-safe. */
#ifndef ICA_SUPPORT_SQL_POOL_H
#define ICA_SUPPORT_SQL_POOL_H

#include <stdatomic.h>

#include "support/sql/rows.h"

#define ICA_BRIEF_WAIT_MS 50

enum ica_connection_use {
    /* In a read-only transaction that sees one snapshot. Never waits for a writer. A thread may
     * hold several, because visitors call the store again. */
    ICA_CONNECTION_READ,
    /* Outside a transaction. SQLite has one such connection, so a thread holds at most one. */
    ICA_CONNECTION_WRITE,
    /* Like WRITE, but ICA_EBUSY if another thread holds it for longer than ICA_BRIEF_WAIT_MS. */
    ICA_CONNECTION_TRY_WRITE,
};

struct ica_sql_pool;

struct ica_sql_pool_ops {
    enum ica_status (*take)(struct ica_sql_pool *self, enum ica_connection_use use,
                            const struct ica_database **out, struct ica_error *err);
    /* Rolls back a transaction that is still open. */
    void (*give_back)(struct ica_sql_pool *self, const struct ica_database *database);
    void (*destroy)(struct ica_sql_pool *self);
};

struct ica_sql_pool {
    const struct ica_sql_pool_ops *ops;
    enum ica_sql_dialect dialect;
    const char *path;  /* for messages: a file, or a URL without its password */
    atomic_int n_kept; /* references besides the opener's; starts at 0 */
};

/* `*out` is NULL on failure. */
enum ica_status ica_pool_take(struct ica_sql_pool *pool, enum ica_connection_use use,
                              const struct ica_database **out,
                              struct ica_error *err) ICA_MUST_CHECK;

/* Accepts a NULL `database`. Returns `status`. */
enum ica_status ica_pool_give_back(struct ica_sql_pool *pool, const struct ica_database *database,
                                   enum ica_status status);

/* ica_cursor_open() and ica_sql_number() for a SELECT on a connection of its own. */
struct ica_cursor ica_pool_cursor(struct ica_sql_pool *pool, const struct ica_sql *sql,
                                  struct ica_error *err);
enum ica_status ica_pool_number(struct ica_sql_pool *pool, const struct ica_sql *sql, int64_t *out,
                                struct ica_error *err) ICA_MUST_CHECK;

typedef enum ica_status ica_sql_transaction(const struct ica_database *database, void *context,
                                            struct ica_error *err);

/* Run `body` in a write transaction, and commit unless it fails. After a transient failure it runs
 * again, a few times, so it must not depend on what an earlier attempt left in `context`. */
enum ica_status ica_pool_write(struct ica_sql_pool *pool, ica_sql_transaction *body, void *context,
                               struct ica_error *err) ICA_MUST_CHECK;

/* Take a further reference. Returns `pool`. */
struct ica_sql_pool *ica_pool_keep(struct ica_sql_pool *pool);

/* The last reference closes the pool, whose connections must have been given back. Accepts NULL. */
void ica_pool_release(struct ica_sql_pool *pool);

#endif
