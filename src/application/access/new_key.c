/* SPDX-License-Identifier: Apache-2.0 */
#include "application/access/new_key.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

#include "base/text.h"

static bool is_clean(const char *name)
{
    bool clean = *name && ica_text_is_utf8(name, strlen(name));
    for (; *name && clean; name++) {
        clean = (unsigned char)*name >= ' ' && *name != 0x7F;
    }
    return clean;
}

static void draw_secret(char secret[ICA_KEY_SECRET_SIZE], char sha256[ICA_SHA256_TEXT_SIZE])
{
    char halves[2][ICA_RANDOM_ID_SIZE];
    struct ica_sha256 hash;
    ica_random_id(halves[0]);
    ica_random_id(halves[1]);
    (void)snprintf(secret, ICA_KEY_SECRET_SIZE, "ica_%s%s", halves[0], halves[1]);
    ica_sha256_init(&hash);
    ica_sha256_add(&hash, secret, strlen(secret));
    ica_sha256_text(&hash, sha256);
}

enum ica_status ica_access_new_key(struct ica_key_store *store, const struct ica_access_key *wanted,
                                   char secret[ICA_KEY_SECRET_SIZE], struct ica_error *err)
{
    struct ica_access_key key = *wanted;
    if (!is_clean(key.name)) {
        return ica_error_set(err, ICA_EINVALID,
                             "An API key's name must have 1 to %d bytes and no control characters.",
                             ICA_MAX_ACCESS_KEY_NAME - 1);
    }
    ica_random_id(key.id);
    draw_secret(secret, key.sha256);
    key.created_s = (int64_t)time(NULL);
    return store->ops->add(store, &key, err);
}

enum ica_status ica_access_rotate_key(struct ica_key_store *store, const char *id,
                                      char secret[ICA_KEY_SECRET_SIZE], struct ica_error *err)
{
    char sha256[ICA_SHA256_TEXT_SIZE];
    draw_secret(secret, sha256);
    return store->ops->set_secret(store, id, sha256, err);
}
