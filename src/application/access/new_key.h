/* SPDX-License-Identifier: Apache-2.0 */
/* Use case: give somebody a key, or a new secret for one. */
#ifndef ICA_APPLICATION_ACCESS_NEW_KEY_H
#define ICA_APPLICATION_ACCESS_NEW_KEY_H

#include "ports/key_store.h"

#define ICA_KEY_SECRET_SIZE 37 /* "ica_", 32 hexadecimal digits and the end */

/* Draw id and secret, and keep the key with the name, rights and limits of `wanted`. The secret is
 * told this once. ICA_EINVALID (such a name), and what the store fails with. */
enum ica_status ica_access_new_key(struct ica_key_store *store, const struct ica_access_key *wanted,
                                   char secret[ICA_KEY_SECRET_SIZE],
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Replace the secret of the key `id`; all else about it stays. Fails like the store. */
enum ica_status ica_access_rotate_key(struct ica_key_store *store, const char *id,
                                      char secret[ICA_KEY_SECRET_SIZE],
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
