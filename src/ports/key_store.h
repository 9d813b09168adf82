/* SPDX-License-Identifier: Apache-2.0 */
/* Port: key store. Persists a server's API keys. Several processes may use one store.
 * Thread-safe. */
#ifndef ICA_PORTS_KEY_STORE_H
#define ICA_PORTS_KEY_STORE_H

#include "base/error.h"
#include "domain/access/access_key.h"

struct ica_key_store;

/* All fail with ICA_EINVALID (unparsable data), ICA_EUNAVAILABLE (written by a newer version),
 * ICA_EBUSY, ICA_EDENIED, ICA_EIO, ICA_ENOMEM, and the errors listed below. */
struct ica_key_store_ops {
    /* Fill the all-zero `out`, which the caller owns, with the keys, the oldest first. */
    enum ica_status (*load)(struct ica_key_store *self, struct ica_access_keys *out,
                            struct ica_error *err);

    /* Fails with ICA_EFULL if there are too many keys. */
    enum ica_status (*add)(struct ica_key_store *self, const struct ica_access_key *key,
                           struct ica_error *err);

    /* Fails with ICA_ENOTFOUND. */
    enum ica_status (*remove)(struct ica_key_store *self, const char *id, struct ica_error *err);

    /* Replace the hash of a key's secret. Fails with ICA_ENOTFOUND. */
    enum ica_status (*set_secret)(struct ica_key_store *self, const char *id, const char *sha256,
                                  struct ica_error *err);

    /* A number that changes whenever the keys do. */
    uint64_t (*version)(struct ica_key_store *self);

    /* Whether it has held a key before, even if it has none now. True if that cannot be told. */
    bool (*has_had_keys)(struct ica_key_store *self);

    /* Make has_had_keys() outlast the loss of the keys. A server calls this when it finds keys.
     * Failures are logged. NULL if the store needs no such call. */
    void (*remember_keys)(struct ica_key_store *self);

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
