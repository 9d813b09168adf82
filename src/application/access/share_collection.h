/* SPDX-License-Identifier: Apache-2.0 */
/* Use case: give a key a role in a collection, or withdraw it. */
#ifndef ICA_APPLICATION_ACCESS_SHARE_COLLECTION_H
#define ICA_APPLICATION_ACCESS_SHARE_COLLECTION_H

#include "ports/collection_store.h"

/* `key` is the id or the name of one of `keys`; the grant of a revoked key is withdrawn by its id.
 *  ICA_ENOTFOUND (collection or key),
 * ICA_EINVALID (the key is the owner's; too many grants), and what the store fails with. */
enum ica_status ica_access_share(struct ica_collection_store *store, const char *id,
                                 const struct ica_access_keys *keys, const char *key,
                                 enum ica_role role, struct ica_error *err) ICA_MUST_CHECK;

#endif
