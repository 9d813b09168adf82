/* SPDX-License-Identifier: Apache-2.0 */
/* What the parts of server_state.h share. Each store has a connection of its own, so that looking
 * up a log-in does not wait for another store's write. */
#ifndef ICA_ADAPTERS_STORES_SQLITE_SERVER_STATE_STATE_DATABASE_H
#define ICA_ADAPTERS_STORES_SQLITE_SERVER_STATE_STATE_DATABASE_H

#include <pthread.h>

#include "adapters/stores/sqlite/driver.h"
#include "ports/clock.h"
#include "ports/server_state.h"

struct ica_state_database {
    struct ica_database database;
    struct ica_clock *clock;
    bool is_in_memory;
    pthread_mutex_t mutex;
};

/* A statement with its parameters: the texts are ?1 to ?5, `number` is ?6, the time in seconds ?7,
 * and `blob` ?8. */
struct ica_state_query {
    const char *sql;
    const char *texts[5];
    double number;
    const struct ica_buffer *blob;
    /* Gets the first row, if there is one; may be NULL. */
    enum ica_status (*read)(struct ica_statement *row, void *out, struct ica_error *err);
    void *out;
};

typedef enum ica_status ica_state_transaction(struct ica_state_database *state, void *context,
                                              struct ica_error *err);

/* Remove the file at `path` if it is damaged. */
void ica_state_discard_damaged(const char *path);

/* See ica_sqlite_server_state_open(). To be closed whatever is returned. */
enum ica_status ica_state_open(struct ica_state_database *state, const char *path,
                               struct ica_clock *clock, struct ica_error *err) ICA_MUST_CHECK;
void ica_state_close(struct ica_state_database *state);

double ica_state_now_s(const struct ica_state_database *state);

/* Run one statement on its own. */
enum ica_status ica_state_run(struct ica_state_database *state, const struct ica_state_query *query,
                              struct ica_error *err) ICA_MUST_CHECK;

/* Run `body` in a write transaction. If the file turns out to be full or damaged, the connection
 * moves to memory and `body` runs again. */
enum ica_status ica_state_write(struct ica_state_database *state, ica_state_transaction *body,
                                void *context, struct ica_error *err) ICA_MUST_CHECK;

/* Run one statement of such a body. */
enum ica_status ica_state_step(struct ica_state_database *state,
                               const struct ica_state_query *query,
                               struct ica_error *err) ICA_MUST_CHECK;

/* The stores. `*out` is set, unless memory is short, and is to be destroyed whatever is returned.
 */
enum ica_status ica_sqlite_login_store_open(struct ica_login_store **out, const char *path,
                                            struct ica_clock *clock,
                                            struct ica_error *err) ICA_MUST_CHECK;
enum ica_status ica_sqlite_quota_store_open(struct ica_quota_store **out, const char *path,
                                            struct ica_clock *clock,
                                            struct ica_error *err) ICA_MUST_CHECK;
enum ica_status ica_sqlite_idempotency_store_open(struct ica_idempotency_store **out,
                                                  const char *path, struct ica_clock *clock,
                                                  struct ica_error *err) ICA_MUST_CHECK;

#endif
