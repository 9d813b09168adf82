/* SPDX-License-Identifier: Apache-2.0 */
/* A thread-safe cache of the server's API keys, reloaded when the key store changes. */
#include "http/access/keyring.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

struct ica_http_keyring {
    struct ica_key_store *store;
    pthread_mutex_t refresh_mutex; /* guards `version`; held while the store is read */
    uint64_t version;              /* the store's version at the last read */
    pthread_mutex_t mutex;         /* guards the members below */
    struct ica_access_keys keys;
    bool has_had_keys;
};

static enum ica_status refresh(struct ica_http_keyring *keyring, struct ica_error *err)
{
    struct ica_key_store *store = keyring->store;
    struct ica_access_keys keys = {0};
    uint64_t version = store ? store->ops->version(store) : 0;
    if (!store || version == keyring->version) {
        return ICA_OK;
    }
    enum ica_status status = store->ops->load(store, &keys, err);
    if (status) {
        return status;
    }
    if (keys.n > 0 && store->ops->remember_keys) {
        store->ops->remember_keys(store);
    }
    (void)pthread_mutex_lock(&keyring->mutex);
    ica_access_keys_clear(&keyring->keys);
    keyring->keys = keys;
    keyring->has_had_keys |= keys.n > 0;
    keyring->version = version;
    (void)pthread_mutex_unlock(&keyring->mutex);
    return ICA_OK;
}

enum ica_status ica_http_keyring_refresh(struct ica_http_keyring *keyring, struct ica_error *err)
{
    (void)pthread_mutex_lock(&keyring->refresh_mutex);
    enum ica_status status = refresh(keyring, err);
    (void)pthread_mutex_unlock(&keyring->refresh_mutex);
    return status;
}

enum ica_status ica_http_keyring_open(struct ica_http_keyring **out, struct ica_key_store *store,
                                      struct ica_error *err)
{
    struct ica_http_keyring *keyring = *out = calloc(1, sizeof *keyring);
    if (!keyring) {
        return ica_error_nomem(err, "the keys");
    }
    keyring->store = store;
    keyring->has_had_keys = store && store->ops->has_had_keys(store);
    (void)pthread_mutex_init(&keyring->refresh_mutex, NULL);
    (void)pthread_mutex_init(&keyring->mutex, NULL);
    return ica_http_keyring_refresh(keyring, err);
}

bool ica_http_keyring_is_empty(struct ica_http_keyring *keyring)
{
    (void)pthread_mutex_lock(&keyring->mutex);
    bool is_empty = keyring->keys.n == 0;
    (void)pthread_mutex_unlock(&keyring->mutex);
    return is_empty;
}

bool ica_http_keyring_has_had_keys(struct ica_http_keyring *keyring)
{
    (void)pthread_mutex_lock(&keyring->mutex);
    bool has_had_keys = keyring->has_had_keys;
    (void)pthread_mutex_unlock(&keyring->mutex);
    return has_had_keys;
}

/* End a look-up, for which the mutex is held. `found` may be NULL. */
static bool copy_and_unlock(struct ica_http_keyring *keyring, const struct ica_access_key *found,
                            struct ica_access_key *out)
{
    if (found) {
        *out = *found;
    }
    (void)pthread_mutex_unlock(&keyring->mutex);
    return found != NULL;
}

bool ica_http_keyring_find(struct ica_http_keyring *keyring, const char *secret,
                           struct ica_access_key *out)
{
    (void)pthread_mutex_lock(&keyring->mutex);
    return copy_and_unlock(keyring, ica_access_keys_find(&keyring->keys, secret), out);
}

bool ica_http_keyring_find_id(struct ica_http_keyring *keyring, const char *id,
                              struct ica_access_key *out)
{
    (void)pthread_mutex_lock(&keyring->mutex);
    return copy_and_unlock(keyring, ica_access_keys_find_id(&keyring->keys, id), out);
}

bool ica_http_keyring_find_hash(struct ica_http_keyring *keyring, const char *sha256,
                                struct ica_access_key *out)
{
    const struct ica_access_key *found = NULL;
    (void)pthread_mutex_lock(&keyring->mutex);
    for (size_t i = 0; i < keyring->keys.n && !found; i++) {
        found = strcmp(keyring->keys.items[i].sha256, sha256) == 0 ? &keyring->keys.items[i] : NULL;
    }
    return copy_and_unlock(keyring, found, out);
}

enum ica_status ica_http_keyring_copy(struct ica_http_keyring *keyring, struct ica_access_keys *out,
                                      struct ica_error *err)
{
    bool good = true;
    (void)pthread_mutex_lock(&keyring->mutex);
    for (size_t i = 0; i < keyring->keys.n && good; i++) {
        good = ica_access_keys_add(out, &keyring->keys.items[i]);
    }
    (void)pthread_mutex_unlock(&keyring->mutex);
    return good ? ICA_OK : ica_error_nomem(err, "the keys");
}

void ica_http_keyring_close(struct ica_http_keyring *keyring)
{
    if (keyring) {
        ica_access_keys_clear(&keyring->keys);
        (void)pthread_mutex_destroy(&keyring->refresh_mutex);
        (void)pthread_mutex_destroy(&keyring->mutex);
        free(keyring);
    }
}
