/* SPDX-License-Identifier: Apache-2.0 */
/* Port: key store. Keeps the keys of those who may use a server. Several processes may use one
 * store. Thread-safe. */
#ifndef ICA_PORTS_KEY_STORE_H
#define ICA_PORTS_KEY_STORE_H

#include "base/error.h"
#include "domain/access/access_key.h"

struct ica_key_store;

/* All fail with ICA_EINVALID (what is kept cannot be understood), ICA_EUNAVAILABLE (a newer program
 * has written it), ICA_EBUSY, ICA_EDENIED, ICA_EIO, ICA_ENOMEM, and what is named. */
struct ica_key_store_ops {
    /* Fill the all-zero `out`, which the caller owns, with the keys, the oldest first. */
    enum ica_status (*load)(struct ica_key_store *self, struct ica_access_keys *out,
                            struct ica_error *err);

    /* ICA_EFULL: there are too many. */
    enum ica_status (*add)(struct ica_key_store *self, const struct ica_access_key *key,
                           struct ica_error *err);

    /* ICA_ENOTFOUND. */
    enum ica_status (*remove)(struct ica_key_store *self, const char *id, struct ica_error *err);

    /* Give the key of that id another secret, by its hash. ICA_ENOTFOUND. */
    enum ica_status (*set_secret)(struct ica_key_store *self, const char *id, const char *sha256,
                                  struct ica_error *err);

    /* A number that is another one once the keys have changed. */
    uint64_t (*version)(struct ica_key_store *self);

    /* Releases everything, `self` included. */
    void (*destroy)(struct ica_key_store *self);
};

struct ica_key_store {
    const struct ica_key_store_ops *ops;
    const char *path; /* for messages */
};

static inline void ica_key_store_destroy(struct ica_key_store *self)
{
    if (self) {
        self->ops->destroy(self);
    }
}

#endif
