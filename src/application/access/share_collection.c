/* SPDX-License-Identifier: Apache-2.0 */
#include "application/access/share_collection.h"

#include <stdio.h>
#include <string.h>

#include "application/collections/snapshot.h"

/* Fill in the id of the key that the grant names. */
static enum ica_status resolve(const struct ica_collection *collection,
                               const struct ica_access_keys *keys, struct ica_grant *grant,
                               struct ica_error *err)
{
    struct ica_access_key key;
    if (grant->role == ICA_ROLE_NONE && ica_grants_role(&collection->grants, grant->name)) {
        memcpy(grant->key, grant->name, sizeof grant->key);
        return ICA_OK;
    }
    enum ica_status status = ica_access_keys_resolve(keys, grant->name, &key, err);
    if (status) {
        return status;
    }
    if (grant->role != ICA_ROLE_OWNER && strcmp(key.id, collection->owner) == 0) {
        return ica_error_set(err, ICA_EINVALID,
                             "%s owns this collection: transfer it to another API key first.",
                             key.name);
    }
    memcpy(grant->key, key.id, sizeof grant->key);
    grant->name[0] = 0;
    return ICA_OK;
}

enum ica_status ica_access_share(struct ica_collection_store *store, const char *id,
                                 const struct ica_access_keys *keys, const char *key,
                                 enum ica_role role, struct ica_error *err)
{
    struct ica_collection collection;
    struct ica_grant grant = {.role = role};
    const struct ica_collection_change change = {.grant = &grant};
    if (strlen(key) >= sizeof grant.name) {
        return ica_error_set(err, ICA_ENOTFOUND, "API key %.80s not found.", key);
    }
    (void)snprintf(grant.name, sizeof grant.name, "%s", key);
    enum ica_status status = ica_collection_read(store, id, &collection, err);
    if (!status) {
        status = resolve(&collection, keys, &grant, err);
    }
    return status ? status : store->ops->change(store, id, 0, &change, NULL, err);
}
