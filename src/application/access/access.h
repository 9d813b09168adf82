/* SPDX-License-Identifier: Apache-2.0 */
/* Use cases that grant access: API keys, and their roles in collections. */
#ifndef ICA_APPLICATION_ACCESS_ACCESS_H
#define ICA_APPLICATION_ACCESS_ACCESS_H

#include "ports/collection_store.h"
#include "ports/key_store.h"

/* ---- Use case: create an API key, or rotate its secret ---- */

#define ICA_KEY_SECRET_SIZE 37 /* "ica_", 32 hexadecimal digits and the terminator */

/* Generate an id and a secret, and store the key with the name, rights and limits of `wanted`. The
 * secret is revealed only here. Fails with ICA_EINVALID (unusable name), or an error of the
 * store. */
enum ica_status ica_access_new_key(struct ica_key_store *store, const struct ica_access_key *wanted,
                                   char secret[ICA_KEY_SECRET_SIZE],
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Replace the secret of the key `id`; all else about it stays. Fails like the store. */
enum ica_status ica_access_rotate_key(struct ica_key_store *store, const char *id,
                                      char secret[ICA_KEY_SECRET_SIZE],
                                      struct ica_error *err) ICA_MUST_CHECK;

/* ---- Use case: give a key a role in a collection, or withdraw it ---- */

/* `key` is the id or the name of one of `keys`; the grant of a revoked key is withdrawn by its id.
 *  ICA_ENOTFOUND (collection or key),
 * ICA_EINVALID (the key is the owner's; too many grants), and what the store fails with. */
enum ica_status ica_access_share(struct ica_collection_store *store, const char *id,
                                 const struct ica_access_keys *keys, const char *key,
                                 enum ica_role role, struct ica_error *err) ICA_MUST_CHECK;

#endif
