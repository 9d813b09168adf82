/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/collection/sharing.h"

#include <string.h>

const struct ica_choice ica_role_names[] = {
    {"none", ICA_ROLE_NONE},
    {"read", ICA_ROLE_READ},
    {"write", ICA_ROLE_WRITE},
    {"owner", ICA_ROLE_OWNER},
    {0},
};

static size_t index_of(const struct ica_grants *grants, const char *key)
{
    size_t i = 0;
    while (i < grants->n && strcmp(grants->items[i].key, key) != 0) {
        i++;
    }
    return i;
}

enum ica_role ica_grants_role(const struct ica_grants *grants, const char *key)
{
    size_t i = index_of(grants, key);
    return i < grants->n ? grants->items[i].role : ICA_ROLE_NONE;
}

enum ica_status ica_grants_put(struct ica_grants *grants, const struct ica_grant *grant,
                               struct ica_error *err)
{
    size_t i = index_of(grants, grant->key);
    if (grant->role != ICA_ROLE_READ && grant->role != ICA_ROLE_WRITE) {
        if (i < grants->n) {
            grants->items[i] = grants->items[--grants->n];
        }
        return ICA_OK;
    }
    if (i == ICA_MAX_GRANTS) {
        return ica_error_set(err, ICA_EINVALID,
                             "A collection can be shared with at most %d API keys.",
                             ICA_MAX_GRANTS);
    }
    grants->items[i] = *grant;
    grants->n += i == grants->n;
    return ICA_OK;
}
