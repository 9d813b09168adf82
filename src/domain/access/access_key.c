/* SPDX-License-Identifier: Apache-2.0 */
/* The server's API keys, with their rights and rate limits. */
#include "domain/access/access_key.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"

double ica_rate_limit_take(struct ica_rate_limit *rate_limit, uint64_t max, double period_s,
                           double now_s)
{
    static const double rounding_s = 1e-6;
    if (max == 0) {
        return 0;
    }
    double begins_s = rate_limit->full_at_s > now_s ? rate_limit->full_at_s : now_s;
    double full_at_s = begins_s + period_s / (double)max;
    double wait_s = full_at_s - now_s - period_s;
    if (wait_s > rounding_s) {
        return wait_s;
    }
    rate_limit->full_at_s = full_at_s;
    return 0;
}

const struct ica_choice ica_rights_names[] = {
    {"read", ICA_RIGHTS_READ},
    {"write", ICA_RIGHTS_WRITE},
    {"admin", ICA_RIGHTS_ADMIN},
    {0},
};

bool ica_access_keys_add(struct ica_access_keys *keys, const struct ica_access_key *key)
{
    if (!ica_array_reserve((void **)&keys->items, &keys->capacity, keys->n + 1, ICA_MAX_ACCESS_KEYS,
                           sizeof *keys->items)) {
        return false;
    }
    keys->items[keys->n++] = *key;
    return true;
}

struct ica_access_key *ica_access_keys_find_id(const struct ica_access_keys *keys, const char *id)
{
    for (size_t i = 0; i < keys->n; i++) {
        if (strcmp(keys->items[i].id, id) == 0) {
            return &keys->items[i];
        }
    }
    return NULL;
}

enum ica_status ica_access_keys_resolve(const struct ica_access_keys *keys, const char *given,
                                        struct ica_access_key *out, struct ica_error *err)
{
    const struct ica_access_key *by_id = ica_access_keys_find_id(keys, given);
    if (by_id) {
        *out = *by_id;
        return ICA_OK;
    }
    size_t n_found = 0;
    for (size_t i = 0; i < keys->n; i++) {
        if (strcmp(keys->items[i].name, given) == 0) {
            *out = keys->items[i];
            n_found++;
        }
    }
    return n_found == 1
               ? ICA_OK
               : ica_error_set(err, ICA_ENOTFOUND,
                               n_found
                                   ? "Several API keys are named %.80s: use the id instead."
                                   : "API key %.80s not found: see `image-cluster-ai keys list`.",
                               given);
}

bool ica_access_keys_remove(struct ica_access_keys *keys, const char *id)
{
    const struct ica_access_key *key = ica_access_keys_find_id(keys, id);
    if (!key) {
        return false;
    }
    size_t i = (size_t)(key - keys->items);
    memmove(keys->items + i, keys->items + i + 1, (keys->n - i - 1) * sizeof *keys->items);
    keys->n--;
    return true;
}

void ica_access_keys_clear(struct ica_access_keys *keys)
{
    free(keys->items);
    *keys = (struct ica_access_keys){0};
}

/* Whether two strings of `size` bytes are equal, in constant time. */
static bool constant_time_equal(const char *a, const char *b, size_t size)
{
    unsigned char difference = 0;
    for (size_t i = 0; i < size; i++) {
        difference |= (unsigned char)(a[i] ^ b[i]);
    }
    return difference == 0;
}

/* Compares all keys even after a match, so that the timing does not reveal which one matched. */
const struct ica_access_key *ica_access_keys_find(const struct ica_access_keys *keys,
                                                  const char *secret)
{
    const struct ica_access_key *found = NULL;
    char text[ICA_SHA256_TEXT_SIZE];
    ica_sha256_of(secret, strlen(secret), text);
    for (size_t i = 0; i < keys->n; i++) {
        found =
            constant_time_equal(keys->items[i].sha256, text, sizeof text) ? &keys->items[i] : found;
    }
    return ica_secret_is_blank(secret) ? NULL : found;
}
