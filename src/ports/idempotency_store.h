/* SPDX-License-Identifier: Apache-2.0 */
/* Port: idempotency store. Keeps the responses to requests with an Idempotency-Key, so that a
 * client can repeat a request, to any server of the store, without creating twice. Thread-safe. */
#ifndef ICA_PORTS_IDEMPOTENCY_STORE_H
#define ICA_PORTS_IDEMPOTENCY_STORE_H

#include "base/buffer.h"
#include "base/error.h"
#include "base/sha256.h"

#define ICA_MAX_STORED_RESPONSES      1000               /* the oldest are dropped */
#define ICA_MAX_STORED_RESPONSE_BYTES ((size_t)32 << 20) /* in all; the newest may be larger */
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

#endif
