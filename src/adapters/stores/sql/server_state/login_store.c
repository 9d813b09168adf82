/* SPDX-License-Identifier: Apache-2.0 */
/* Stores the web page's log-in sessions in SQL. */
#include <stdlib.h>

#include "adapters/stores/sql/server_state/state_database.h"

#define LOCK "logins"

struct login_store {
    struct ica_login_store base;
    struct ica_state_database state;
};

static struct ica_state_database *state_of(struct ica_login_store *self)
{
    return &((struct login_store *)self)->state;
}

static enum ica_status insert_and_prune(const struct ica_state_transaction *transaction,
                                        void *insert, struct ica_error *err)
{
    const struct ica_sql prune = {"DELETE FROM logins WHERE expires <= ?7 OR rowid IN"
                                  " (SELECT rowid FROM logins ORDER BY rowid DESC" ICA_SQL_NO_LIMIT
                                  " OFFSET ?1)",
                                  {ICA_AS_INT(ICA_MAX_LOGINS)}};
    enum ica_status status =
        ica_state_step(transaction, *(struct ica_sql *)insert, NULL, NULL, err);
    return status ? status : ica_state_step(transaction, prune, NULL, NULL, err);
}

static enum ica_status add(struct ica_login_store *self, const char *token_hash,
                           const char *key_hash, struct ica_error *err)
{
    struct ica_sql insert = {
        "INSERT INTO logins (token_hash, key_hash, expires) VALUES (?1, ?2, ?7 + ?3)"
        " ON CONFLICT (token_hash) DO UPDATE SET key_hash = ?2, expires = ?7 + ?3",
        {ICA_AS_TEXT(token_hash), ICA_AS_TEXT(key_hash), ICA_AS_INT(ICA_LOGIN_S)}};
    return ica_state_write(state_of(self), LOCK, insert_and_prune, &insert, err);
}

static enum ica_status find(struct ica_login_store *self, const char *token_hash,
                            char key_hash[ICA_SHA256_TEXT_SIZE], struct ica_error *err)
{
    const struct ica_sql query = {
        "SELECT key_hash FROM logins WHERE token_hash = ?1 AND expires > ?7",
        {ICA_AS_TEXT(token_hash)}};
    key_hash[0] = 0;
    return ica_state_read(state_of(self), query, key_hash, ICA_SHA256_TEXT_SIZE, err);
}

/* No fallback to memory: the log-in would stay valid on other servers, and the user must know. */
static enum ica_status remove_login(struct ica_login_store *self, const char *token_hash,
                                    struct ica_error *err)
{
    const struct ica_sql query = {"DELETE FROM logins WHERE token_hash = ?1",
                                  {ICA_AS_TEXT(token_hash)}};
    return ica_state_run(state_of(self), LOCK, query, err);
}

static void destroy(struct ica_login_store *self)
{
    ica_pool_release(state_of(self)->pool);
    free(self);
}

static const struct ica_login_store_ops ops = {
    .add = add, .find = find, .remove = remove_login, .destroy = destroy};

enum ica_status ica_sql_login_store_open(struct ica_login_store **out,
                                         const struct ica_state_database *state,
                                         struct ica_error *err)
{
    struct login_store *store = calloc(1, sizeof *store);
    if (!store) {
        return ica_error_nomem(err, "the log-ins");
    }
    const struct ica_sql realm = {.text = "SELECT id FROM realm"};
    store->base.ops = &ops;
    *out = &store->base;
    store->state = ica_state_keep(state);
    return ica_state_read(&store->state, realm, store->base.realm, sizeof store->base.realm, err);
}
