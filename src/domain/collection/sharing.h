/* SPDX-License-Identifier: Apache-2.0 */
/* Which access keys may use a collection, and for what. */
#ifndef ICA_DOMAIN_COLLECTION_SHARING_H
#define ICA_DOMAIN_COLLECTION_SHARING_H

#include "domain/access/access_key.h"

#define ICA_MAX_GRANTS 64 /* keys that one collection is shared with */

/* Each role includes those before it. */
enum ica_role {
    ICA_ROLE_NONE,
    ICA_ROLE_READ,
    ICA_ROLE_WRITE,
    ICA_ROLE_OWNER, /* may also share, transfer and remove the collection */
};

extern const struct ica_choice ica_role_names[];

/* The role of one key. */
struct ica_grant {
    char key[ICA_RANDOM_ID_SIZE];       /* id of the access key */
    char name[ICA_MAX_ACCESS_KEY_NAME]; /* set only by remote stores; local ones hold only ids */
    enum ica_role role;
};

/* The keys that a collection is shared with, excluding its owner. All zero = none. */
struct ica_grants {
    struct ica_grant items[ICA_MAX_GRANTS];
    size_t n;
};

/* ICA_ROLE_NONE if the key has no grant. */
enum ica_role ica_grants_role(const struct ica_grants *grants, const char *key);

/* Add or replace a grant to read or write; any other role removes it. Fails with ICA_EINVALID if
 * there are too many. */
enum ica_status ica_grants_put(struct ica_grants *grants, const struct ica_grant *grant,
                               struct ica_error *err) ICA_MUST_CHECK;

#endif
