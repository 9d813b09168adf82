/* SPDX-License-Identifier: Apache-2.0 */
/* An in-memory cache of the server's API keys. Thread-safe. */
#ifndef ICA_HTTP_ACCESS_KEYRING_H
#define ICA_HTTP_ACCESS_KEYRING_H

#include "ports/key_store.h"

struct ica_http_keyring;

/* Load the keys. Borrows the store; NULL means no keys. Fails with the store's error: unreadable
 * keys must not leave the server open to everyone. */
enum ica_status ica_http_keyring_open(struct ica_http_keyring **out, struct ica_key_store *store,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Reload the keys if they have changed. On failure the old ones remain. */
enum ica_status ica_http_keyring_refresh(struct ica_http_keyring *keyring,
                                         struct ica_error *err) ICA_MUST_CHECK;

bool ica_http_keyring_is_empty(struct ica_http_keyring *keyring);

/* Whether there are keys or ever were, also before this server started. */
bool ica_http_keyring_has_had_keys(struct ica_http_keyring *keyring);

/* Look up a key by secret or by id, and copy it to `out`. False if there is none. */
bool ica_http_keyring_find(struct ica_http_keyring *keyring, const char *secret,
                           struct ica_access_key *out);
bool ica_http_keyring_find_id(struct ica_http_keyring *keyring, const char *id,
                              struct ica_access_key *out);

/* Look up a key by the hash of its current secret. */
bool ica_http_keyring_find_hash(struct ica_http_keyring *keyring, const char *sha256,
                                struct ica_access_key *out);

/* Fill the all-zero `out`, which the caller owns, with all keys. ICA_ENOMEM. */
enum ica_status ica_http_keyring_copy(struct ica_http_keyring *keyring, struct ica_access_keys *out,
                                      struct ica_error *err) ICA_MUST_CHECK;

void ica_http_keyring_close(struct ica_http_keyring *keyring);

#endif
