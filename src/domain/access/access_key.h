/* SPDX-License-Identifier: Apache-2.0 */
/* Keys that people are given to use a server with, and what each allows. */
#ifndef ICA_DOMAIN_ACCESS_ACCESS_KEY_H
#define ICA_DOMAIN_ACCESS_ACCESS_KEY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/choice.h"
#include "base/error.h"
#include "base/random_id.h"
#include "base/sha256.h"

#define ICA_MAX_ACCESS_KEYS     1000
#define ICA_MAX_ACCESS_KEY_NAME 64

/* Each includes those before it. */
enum ica_rights {
    ICA_RIGHTS_NONE,
    ICA_RIGHTS_READ,  /* to group images, and to see what is the key's own */
    ICA_RIGHTS_WRITE, /* to keep and change it */
    ICA_RIGHTS_ADMIN, /* to see and change what anybody keeps, and to open folders of the server */
};

/* The words for them, but for none. */
extern const struct ica_choice ica_rights_names[];

struct ica_access_key {
    char id[ICA_RANDOM_ID_SIZE]; /* for people and logs: it opens nothing */
    char name[ICA_MAX_ACCESS_KEY_NAME];
    char sha256[ICA_SHA256_TEXT_SIZE]; /* of the secret, which is not kept */
    enum ica_rights rights;
    uint64_t max_requests; /* a minute; 0 = any number */
    uint64_t max_images;   /* a day; 0 = any number */
    int64_t created_s;     /* since the epoch */
};

/* All zero = none. */
struct ica_access_keys {
    struct ica_access_key *items; /* owned */
    size_t n;
    size_t capacity;
};

/* False when memory is short, or there are ICA_MAX_ACCESS_KEYS already. */
bool ica_access_keys_add(struct ica_access_keys *keys, const struct ica_access_key *key);

/* NULL if there is none. */
struct ica_access_key *ica_access_keys_find_id(const struct ica_access_keys *keys, const char *id);

/* Copy the key that has the id `given`, or else the only one of that name. ICA_ENOTFOUND. */
enum ica_status ica_access_keys_resolve(const struct ica_access_keys *keys, const char *given,
                                        struct ica_access_key *out,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Remove the key of that id; false if there is none. */
bool ica_access_keys_remove(struct ica_access_keys *keys, const char *id);

void ica_access_keys_clear(struct ica_access_keys *keys);

/* Whether two texts of `size` bytes are the same; takes as long whichever byte differs. */
bool ica_secret_is(const char *a, const char *b, size_t size);

/* The key whose secret this is; NULL if it is none. How long that takes tells nothing of the keys
 * but their number. */
const struct ica_access_key *ica_access_keys_find(const struct ica_access_keys *keys,
                                                  const char *secret);

#endif
