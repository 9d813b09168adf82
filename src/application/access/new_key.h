/* SPDX-License-Identifier: Apache-2.0 */
/* Use case: create an API key, or rotate its secret. */
#ifndef ICA_APPLICATION_ACCESS_NEW_KEY_H
#define ICA_APPLICATION_ACCESS_NEW_KEY_H

#include "ports/key_store.h"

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

#endif
