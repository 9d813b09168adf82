/* SPDX-License-Identifier: Apache-2.0 */
/* Port: login store. Browser log-ins, valid on all servers of the store. It sees only SHA-256
 * hashes, of tokens and of the keys' secrets. Thread-safe. */
#ifndef ICA_PORTS_LOGIN_STORE_H
#define ICA_PORTS_LOGIN_STORE_H

#include "base/error.h"
#include "base/random_id.h"
#include "base/sha256.h"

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

#endif
