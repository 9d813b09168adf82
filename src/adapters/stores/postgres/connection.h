/* SPDX-License-Identifier: Apache-2.0 */
/* One libpq connection: its transactions, its pipeline and its errors. It keeps no session state on
 * the server, so it also works through a pooler in transaction mode. */
#ifndef ICA_ADAPTERS_STORES_POSTGRES_CONNECTION_H
#define ICA_ADAPTERS_STORES_POSTGRES_CONNECTION_H

#include <libpq-fe.h>
#include <stdatomic.h>

#include "support/sql/database.h"

struct ica_postgres_connection {
    struct ica_database database; /* its handle is this connection */
    PGconn *libpq;
    enum ica_sql_failure failure;
    bool is_read_only; /* it has refused a write */
    int64_t n_changes;
    int lock_timeout_ms; /* 0: the default */
    uint64_t n_transactions;
    uint64_t n_cursors;
    size_t n_pipelined; /* statements whose results have not been read */
    const void *parsed; /* owner of the pipeline's unnamed prepared statement, if any */
};

/* A statement and its parameters, as libpq takes them. */
struct ica_postgres_query {
    const char *sql;
    int n_parameters;
    const Oid *types;
    const char *const *values;
    const int *sizes;
    const int *formats;
};

/* Connect once. `name` is borrowed and stands for `url` in messages. To be closed whatever is
 * returned. ICA_EUNAVAILABLE with libpq's reason, ICA_ENOMEM. */
enum ica_status ica_postgres_connect(struct ica_postgres_connection *connection, const char *url,
                                     char *name, struct ica_error *err) ICA_MUST_CHECK;
void ica_postgres_disconnect(struct ica_postgres_connection *connection);

/* Whether connecting failed because of a limit on the number of connections. */
bool ica_postgres_is_full(const struct ica_postgres_connection *connection);

/* False if the server has closed it. Does not wait. */
bool ica_postgres_is_alive(struct ica_postgres_connection *connection);

/* Begin a read-only transaction that sees one snapshot. */
enum ica_status ica_postgres_begin_read(struct ica_postgres_connection *connection,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Run a query. `*out` is its binary result, to be cleared by the caller; NULL on failure. */
enum ica_status ica_postgres_query(struct ica_postgres_connection *connection,
                                   const struct ica_postgres_query *query, PGresult **out,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Send a query within a transaction without waiting for its result. If `owner` is
 * `connection->parsed`, the server does not parse it again. */
enum ica_status ica_postgres_send(struct ica_postgres_connection *connection,
                                  const struct ica_postgres_query *query, const void *owner,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* The operations of support/sql/driver.h that concern the connection. */
enum ica_status ica_postgres_run(const struct ica_database *database, const char *sql,
                                 struct ica_error *err);
enum ica_status ica_postgres_begin(const struct ica_database *database, struct ica_error *err);
enum ica_status ica_postgres_end(const struct ica_database *database, enum ica_status status,
                                 struct ica_error *err);
bool ica_postgres_in_transaction(const struct ica_database *database);

/* Like ica_postgres_run() within a transaction, but ICA_ECANCELLED soon after `*stop` is true. */
enum ica_status ica_postgres_run_until(const struct ica_database *database, const char *sql,
                                       const atomic_bool *stop,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Roll back the open transaction, if there is one. */
void ica_postgres_roll_back(struct ica_postgres_connection *connection);

#endif
