/* SPDX-License-Identifier: Apache-2.0 */
/* Stores responses by idempotency key in SQL. A "claim" reserves a key while its first request is
 * running. */
#include <stdatomic.h>
#include <stdlib.h>

#include "adapters/stores/sql/server_state/state_database.h"
#include "base/deadline.h"

#define LOCK            "responses"
#define QUOTED(text)    #text
#define TEXT_OF(number) QUOTED(number)
#define RENEWAL_S       (ICA_CLAIM_LEASE_S / 3.0)

struct idempotency_store {
    struct ica_idempotency_store base;
    struct ica_state_database state;
    char owner[ICA_RANDOM_ID_SIZE];
    atomic_size_t n_claims; /* open claims */
    _Atomic double renewed_s;
};

/* ---- Claiming ---- */

struct claim_args {
    const char *owner;
    const char *key;
    const char *request;
    enum ica_claim result;
    struct ica_stored_response *response;
};

static enum ica_status read_entry(void *out, struct ica_statement *row, struct ica_error *err)
{
    struct claim_args *claim_args = out;
    struct ica_stored_response *response = claim_args->response;
    claim_args->result = ica_column_int(row, 0)   ? ICA_CLAIM_MISMATCH
                         : ica_column_int(row, 1) ? ICA_CLAIM_PENDING
                                                  : ICA_CLAIM_ANSWERED;
    if (claim_args->result != ICA_CLAIM_ANSWERED) {
        return ICA_OK;
    }
    const void *body = ica_column_blob(row, 5);
    size_t size = ica_column_size(row, 5);
    response->status = (unsigned)ica_column_int(row, 2);
    (void)ica_column_text(row, 3, response->location, sizeof response->location);
    (void)ica_column_text(row, 4, response->etag, sizeof response->etag);
    ica_buffer_clear(&response->body); /* left over if an earlier attempt failed to commit */
    ica_buffer_init(&response->body, size);
    return size ? ica_buffer_append(&response->body, body, size, err) : ICA_OK;
}

/* Drop the oldest responses, but no claims, to make room for this one. */
static enum ica_status insert_claim(const struct ica_state_transaction *transaction,
                                    struct claim_args *claim_args, struct ica_error *err)
{
    const struct ica_sql evict_oldest = {
        "DELETE FROM responses WHERE id IN (SELECT id FROM responses WHERE owner IS NULL"
        " ORDER BY id LIMIT (SELECT CASE WHEN count(*) < ?1 THEN 0 ELSE count(*) + 1 - ?1 END"
        "  FROM responses))",
        {ICA_AS_INT(ICA_MAX_STORED_RESPONSES)}};
    const struct ica_sql insert = {
        "INSERT INTO responses (key, request, owner, expires)"
        " SELECT ?1, ?2, ?3, ?7 + ?4"
        " WHERE (SELECT count(*) FROM responses) < " TEXT_OF(ICA_MAX_STORED_RESPONSES),
        {ICA_AS_TEXT(claim_args->key), ICA_AS_TEXT(claim_args->request),
         ICA_AS_TEXT(claim_args->owner), ICA_AS_INT(ICA_CLAIM_LEASE_S)}};
    enum ica_status status = ica_state_step(transaction, evict_oldest, NULL, NULL, err);
    status = status ? status : ica_state_step(transaction, insert, NULL, NULL, err);
    claim_args->result =
        ica_database_changes(transaction->database) ? ICA_CLAIM_GRANTED : ICA_CLAIM_NO_ROOM;
    return status;
}

static enum ica_status claim_in_transaction(const struct ica_state_transaction *transaction,
                                            void *context, struct ica_error *err)
{
    struct claim_args *claim_args = context;
    const struct ica_sql expire = {.text = "DELETE FROM responses WHERE expires < ?7"};
    const struct ica_sql select = {
        "SELECT request != ?2, owner IS NOT NULL, status, location, etag, body"
        " FROM responses WHERE key = ?1",
        {ICA_AS_TEXT(claim_args->key), ICA_AS_TEXT(claim_args->request)}};
    claim_args->result = ICA_CLAIM_GRANTED;
    enum ica_status status = ica_state_step(transaction, expire, NULL, NULL, err);
    status = status ? status : ica_state_step(transaction, select, read_entry, claim_args, err);
    return status || claim_args->result != ICA_CLAIM_GRANTED
               ? status
               : insert_claim(transaction, claim_args, err);
}

static enum ica_status claim(struct ica_idempotency_store *self, const char *key,
                             const char *request, enum ica_claim *out,
                             struct ica_stored_response *response, struct ica_error *err)
{
    struct idempotency_store *store = (struct idempotency_store *)self;
    struct claim_args claim_args = {
        .owner = store->owner, .key = key, .request = request, .response = response};
    *response = (struct ica_stored_response){0};
    enum ica_status status =
        ica_state_write(&store->state, LOCK, claim_in_transaction, &claim_args, err);
    if (status || claim_args.result != ICA_CLAIM_ANSWERED) {
        ica_buffer_clear(&response->body);
    }
    if (!status && claim_args.result == ICA_CLAIM_GRANTED) {
        atomic_fetch_add(&store->n_claims, 1);
    }
    *out = claim_args.result;
    return status;
}

/* ---- Finishing ---- */

static enum ica_status store_and_prune(const struct ica_state_transaction *transaction,
                                       void *context, struct ica_error *err)
{
    const struct ica_sql *update = context;
    const struct ica_sql prune = {
        "DELETE FROM responses WHERE key != ?1 AND id IN (SELECT id FROM"
        " (SELECT id, sum(size) OVER (ORDER BY is_new DESC, id DESC) AS total FROM"
        "  (SELECT id, key = ?1 AS is_new, length(body) AS size FROM responses"
        "   WHERE owner IS NULL" ICA_SQL_NO_LIMIT
        ") AS sizes)" /* the limit keeps bodies out of the sort */
        " AS totals WHERE total > ?2)",
        {update->values[0], ICA_AS_INT(ICA_MAX_STORED_RESPONSE_BYTES)}};
    enum ica_status status = ica_state_step(transaction, *update, NULL, NULL, err);
    return status ? status : ica_state_step(transaction, prune, NULL, NULL, err);
}

static enum ica_status store_response(struct idempotency_store *store, const char *key,
                                      const struct ica_stored_response *response,
                                      struct ica_error *err)
{
    struct ica_sql update = {
        "UPDATE responses SET owner = NULL, location = ?3, etag = ?4, status = ?5, body = ?6,"
        " expires = ?7 + " TEXT_OF(ICA_STORED_RESPONSE_S) " WHERE key = ?1 AND owner = ?2",
        {ICA_AS_TEXT(key), ICA_AS_TEXT(store->owner), ICA_AS_TEXT(response->location),
         ICA_AS_TEXT(response->etag), ICA_AS_INT(response->status),
         ICA_AS_BLOB(response->body.data, response->body.size)}};
    return ica_state_write(&store->state, LOCK, store_and_prune, &update, err);
}

static enum ica_status finish(struct ica_idempotency_store *self, const char *key,
                              const struct ica_stored_response *response, struct ica_error *err)
{
    struct idempotency_store *store = (struct idempotency_store *)self;
    const struct ica_sql release = {"DELETE FROM responses WHERE key = ?1 AND owner = ?2",
                                    {ICA_AS_TEXT(key), ICA_AS_TEXT(store->owner)}};
    atomic_fetch_sub(&store->n_claims, 1);
    return response ? store_response(store, key, response, err)
                    : ica_state_run(&store->state, LOCK, release, err);
}

/* A claim whose finish() failed is renewed only as long as other claims are open. */
static enum ica_status renew(struct ica_idempotency_store *self, struct ica_error *err)
{
    struct idempotency_store *store = (struct idempotency_store *)self;
    const struct ica_sql query = {
        "UPDATE responses SET expires = ?7 + ?2 WHERE owner = ?1 AND expires >= ?7",
        {ICA_AS_TEXT(store->owner), ICA_AS_INT(ICA_CLAIM_LEASE_S)}};
    double now_s = store->state.clock ? ica_clock_now_s(store->state.clock) : ica_now_s();
    double age_s = now_s - atomic_load(&store->renewed_s);
    if (atomic_load(&store->n_claims) == 0 || (age_s >= 0 && age_s < RENEWAL_S)) {
        return ICA_OK;
    }
    atomic_store(&store->renewed_s, now_s);
    return ica_state_run(&store->state, LOCK, query, err);
}

static void destroy(struct ica_idempotency_store *self)
{
    ica_pool_release(((struct idempotency_store *)self)->state.pool);
    free(self);
}

static const struct ica_idempotency_store_ops ops = {
    .claim = claim, .finish = finish, .renew = renew, .destroy = destroy};

enum ica_status ica_sql_idempotency_store_open(struct ica_idempotency_store **out,
                                               const struct ica_state_database *state,
                                               struct ica_error *err)
{
    struct idempotency_store *store = calloc(1, sizeof *store);
    if (!store) {
        return ica_error_nomem(err, "the idempotency keys");
    }
    store->base.ops = &ops;
    ica_unique_id(store->owner);
    *out = &store->base;
    store->state = ica_state_keep(state);
    return ICA_OK;
}
