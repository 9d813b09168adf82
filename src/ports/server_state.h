/* SPDX-License-Identifier: Apache-2.0 */
/* The short-lived state that the servers of one store share. */
#ifndef ICA_PORTS_SERVER_STATE_H
#define ICA_PORTS_SERVER_STATE_H

#include <stdint.h>

#include "base/buffer.h"
#include "base/error.h"
#include "base/random_id.h"
#include "base/sha256.h"

/* ---- Login store ----
 * Browser log-ins, valid on all servers of the store. It sees only SHA-256 hashes, of tokens and of
 * the keys' secrets. Thread-safe. */

#define ICA_MAX_LOGINS 1000 /* the oldest are dropped */
#define ICA_LOGIN_S    (30 * 86400)

struct ica_login_store;

/* All fail with ICA_EBUSY, ICA_EIO or ICA_ENOMEM. */
struct ica_login_store_ops {
    enum ica_status (*add)(struct ica_login_store *self, const char *token_hash,
                           const char *key_hash, struct ica_error *err);

    /* `key_hash` is "" if the log-in is unknown or has expired. */
    enum ica_status (*find)(struct ica_login_store *self, const char *token_hash,
                            char key_hash[ICA_SHA256_TEXT_SIZE], struct ica_error *err);

    /* An unknown log-in is not an error. Can also fail with ICA_EFULL. */
    enum ica_status (*remove)(struct ica_login_store *self, const char *token_hash,
                              struct ica_error *err);

    /* Releases everything, `self` included. */
    void (*destroy)(struct ica_login_store *self);
};

struct ica_login_store {
    const struct ica_login_store_ops *ops;
    char realm[ICA_RANDOM_ID_SIZE]; /* equal for servers that share their log-ins; not secret */
};

/* ---- Quota store ----
 * Counts what keys have used of their limits, over all servers of the store. Thread-safe. */

/* At most `max` in `period_s`, as ica_rate_limit_take() counts. */
struct ica_quota {
    const char *key;  /* its id */
    const char *unit; /* "requests", "images" */
    uint64_t max;     /* 0: unlimited, and nothing is counted */
    double period_s;
};

struct ica_quota_store;

struct ica_quota_store_ops {
    /* Take one unit, and set `*wait_s` to 0; or take nothing, and set it to the seconds until there
     * is one. ICA_EBUSY, ICA_EIO, ICA_ENOMEM. */
    enum ica_status (*take)(struct ica_quota_store *self, const struct ica_quota *quota,
                            double *wait_s, struct ica_error *err);

    /* Releases everything, `self` included. */
    void (*destroy)(struct ica_quota_store *self);
};

struct ica_quota_store {
    const struct ica_quota_store_ops *ops;
};

/* ---- Idempotency store ----
 * Keeps the responses to requests with an Idempotency-Key, so that a client can repeat a request,
 * to any server of the store, without creating twice. Thread-safe. */

#define ICA_MAX_STORED_RESPONSES      1000               /* the oldest are dropped */
#define ICA_MAX_STORED_RESPONSE_BYTES ((size_t)32 << 20) /* total; the newest may exceed it */
#define ICA_STORED_RESPONSE_S         86400
#define ICA_CLAIM_LEASE_S             30 /* a claim that is not renewed for so long expires */

struct ica_stored_response {
    unsigned status;        /* HTTP */
    char location[512];     /* "" = none */
    char etag[19];          /* "" = none */
    struct ica_buffer body; /* JSON, owned */
};

enum ica_claim {
    ICA_CLAIM_GRANTED,  /* the key was free; the caller must complete or release it */
    ICA_CLAIM_ANSWERED, /* there is a stored response */
    ICA_CLAIM_PENDING,  /* the first request is still running */
    ICA_CLAIM_MISMATCH, /* the key was used for a different request */
    ICA_CLAIM_NO_ROOM,  /* too many requests are pending */
};

struct ica_idempotency_store;

/* All fail with ICA_EBUSY, ICA_EIO or ICA_ENOMEM. */
struct ica_idempotency_store_ops {
    /* Claim `key` for the request whose hash is `request`. With ICA_CLAIM_ANSWERED, the caller
     * clears `response->body`. */
    enum ica_status (*claim)(struct ica_idempotency_store *self, const char *key,
                             const char *request, enum ica_claim *out,
                             struct ica_stored_response *response, struct ica_error *err);

    /* End a claim and store a copy of `response`; NULL frees the key instead. Does nothing if
     * another process has taken the expired claim. After a failure the claim expires. */
    enum ica_status (*finish)(struct ica_idempotency_store *self, const char *key,
                              const struct ica_stored_response *response, struct ica_error *err);

    /* Heartbeat for the claims made through `self`. Call it every second; it rarely writes. */
    enum ica_status (*renew)(struct ica_idempotency_store *self, struct ica_error *err);

    /* Releases everything, `self` included. */
    void (*destroy)(struct ica_idempotency_store *self);
};

struct ica_idempotency_store {
    const struct ica_idempotency_store_ops *ops;
};

/* ---- All three stores ---- */

struct ica_server_state {
    struct ica_login_store *logins;
    struct ica_quota_store *quotas;
    struct ica_idempotency_store *idempotency;
};

/* Destroys the stores that are not NULL. */
static inline void ica_server_state_close(struct ica_server_state *state)
{
    if (state->logins) {
        state->logins->ops->destroy(state->logins);
    }
    if (state->quotas) {
        state->quotas->ops->destroy(state->quotas);
    }
    if (state->idempotency) {
        state->idempotency->ops->destroy(state->idempotency);
    }
    *state = (struct ica_server_state){0};
}

#endif
