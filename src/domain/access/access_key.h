/* SPDX-License-Identifier: Apache-2.0 */
/* The server's API keys, with their rights and rate limits. */
#ifndef ICA_DOMAIN_ACCESS_ACCESS_KEY_H
#define ICA_DOMAIN_ACCESS_ACCESS_KEY_H

#include <stddef.h>
#include <stdint.h>

#include "base/choice.h"
#include "base/error.h"
#include "base/random_id.h"
#include "base/sha256.h"

/* ---- Rate limits ----
 * A rate limit such as "100 images a day". The whole quota may be used at once, and refills evenly
 * (GCRA, the generic cell rate algorithm). */

/* All zero = unused. */
struct ica_rate_limit {
    double full_at_s; /* when the quota will be full again */
};

/* Take one unit from a quota of `max` per `period_s`; unlimited if `max` is 0. Returns 0 on
 * success. Otherwise takes nothing and returns the seconds to wait. */
double ica_rate_limit_take(struct ica_rate_limit *rate_limit, uint64_t max, double period_s,
                           double now_s);

/* ---- Keys ---- */

#define ICA_MAX_ACCESS_KEYS     1000
#define ICA_MAX_ACCESS_KEY_NAME 64

/* Each level includes those before it. */
enum ica_rights {
    ICA_RIGHTS_NONE,
    ICA_RIGHTS_READ,  /* cluster images, and read the key's own data */
    ICA_RIGHTS_WRITE, /* store and change the key's own data */
    ICA_RIGHTS_ADMIN, /* read and change everyone's data, and open folders on the server */
};

/* Names of all levels except ICA_RIGHTS_NONE. */
extern const struct ica_choice ica_rights_names[];

struct ica_access_key {
    char id[ICA_RANDOM_ID_SIZE]; /* for display and logs; not a secret */
    char name[ICA_MAX_ACCESS_KEY_NAME];
    char sha256[ICA_SHA256_TEXT_SIZE]; /* hash of the secret, which is not stored */
    enum ica_rights rights;
    uint64_t max_requests; /* per minute; 0 = unlimited */
    uint64_t max_images;   /* per day; 0 = unlimited */
    int64_t created_s;     /* since the epoch */
};

/* All zero = none. */
struct ica_access_keys {
    struct ica_access_key *items; /* owned */
    size_t n;
    size_t capacity;
};

/* False when out of memory, or there are ICA_MAX_ACCESS_KEYS already. */
bool ica_access_keys_add(struct ica_access_keys *keys, const struct ica_access_key *key);

/* NULL if there is none. */
struct ica_access_key *ica_access_keys_find_id(const struct ica_access_keys *keys, const char *id);

/* Copy the key that has the id `given`, or else the only one of that name. ICA_ENOTFOUND. */
enum ica_status ica_access_keys_resolve(const struct ica_access_keys *keys, const char *given,
                                        struct ica_access_key *out,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Remove the key with that id; false if there is none. */
bool ica_access_keys_remove(struct ica_access_keys *keys, const char *id);

void ica_access_keys_clear(struct ica_access_keys *keys);

/* The key with this secret, or NULL. The timing reveals only the number of keys. */
const struct ica_access_key *ica_access_keys_find(const struct ica_access_keys *keys,
                                                  const char *secret);

#endif
