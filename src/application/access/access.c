/* SPDX-License-Identifier: Apache-2.0 */
/* Use cases that grant access: API keys, and their roles in collections. */
#include "application/access/access.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

#include "application/collections/snapshot.h"
#include "base/text.h"

static bool is_valid_name(const char *name)
{
    bool clean = *name && ica_text_is_utf8(name, strlen(name));
    for (; *name && clean; name++) {
        clean = (unsigned char)*name >= ' ' && *name != 0x7F;
    }
    return clean;
}

static enum ica_status generate_secret(char secret[ICA_KEY_SECRET_SIZE],
                                       char sha256[ICA_SHA256_TEXT_SIZE], struct ica_error *err)
{
    char digits[ICA_RANDOM_SECRET_SIZE];
    enum ica_status status = ica_random_secret(digits, err);
    if (status) {
        return status;
    }
    (void)snprintf(secret, ICA_KEY_SECRET_SIZE, "ica_%s", digits);
    ica_sha256_of(secret, strlen(secret), sha256);
    return ICA_OK;
}

enum ica_status ica_access_new_key(struct ica_key_store *store, const struct ica_access_key *wanted,
                                   char secret[ICA_KEY_SECRET_SIZE], struct ica_error *err)
{
    struct ica_access_key key = *wanted;
    if (!is_valid_name(key.name)) {
        return ica_error_set(err, ICA_EINVALID,
                             "An API key's name must have 1 to %d bytes and no control characters.",
                             ICA_MAX_ACCESS_KEY_NAME - 1);
    }
    enum ica_status status = ica_random_id(key.id, err);
    status = status ? status : generate_secret(secret, key.sha256, err);
    key.created_s = (int64_t)time(NULL);
    return status ? status : store->ops->add(store, &key, err);
}

enum ica_status ica_access_rotate_key(struct ica_key_store *store, const char *id,
                                      char secret[ICA_KEY_SECRET_SIZE], struct ica_error *err)
{
    char sha256[ICA_SHA256_TEXT_SIZE];
    enum ica_status status = generate_secret(secret, sha256, err);
    return status ? status : store->ops->set_secret(store, id, sha256, err);
}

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
