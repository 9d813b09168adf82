/* SPDX-License-Identifier: Apache-2.0 */
/* Generates unguessable ids as hexadecimal strings. */
#include "base/random_id.h"

#include <errno.h>
#include <stdatomic.h>
#include <stdio.h>
#include <string.h>
#include <sys/random.h>
#include <time.h>
#include <unistd.h>

#include "base/sha256.h"

static enum ica_status random_hex(char *text, size_t n_bytes, struct ica_error *err)
{
    unsigned char bytes[ICA_RANDOM_SECRET_SIZE / 2];
    ssize_t got;
    *text = 0;
    do { /* a signal can interrupt the wait for entropy after boot */
        errno = ENODATA;
        got = getrandom(bytes, n_bytes, 0);
    } while (got < 0 && errno == EINTR);
    if (got != (ssize_t)n_bytes) {
        char reason[128];
        return ica_error_set(
            err, ICA_EIO,
            "Keys and ids need random numbers, but the system call getrandom failed: %s.",
            strerror_r(errno, reason, sizeof reason));
    }
    for (size_t i = 0; i < n_bytes; i++) {
        (void)snprintf(text + 2 * i, 3, "%02x", bytes[i]);
    }
    return ICA_OK;
}

enum ica_status ica_random_id(char id[ICA_RANDOM_ID_SIZE], struct ica_error *err)
{
    return random_hex(id, ICA_RANDOM_ID_SIZE / 2, err);
}

enum ica_status ica_random_secret(char secret[ICA_RANDOM_SECRET_SIZE], struct ica_error *err)
{
    return random_hex(secret, ICA_RANDOM_SECRET_SIZE / 2, err);
}

bool ica_secret_is_blank(const char *secret)
{
    return strstr(secret, "00000000000000000000000000000000") != NULL;
}

void ica_unique_id(char id[ICA_RANDOM_ID_SIZE])
{
    static atomic_long n_calls;
    if (!ica_random_id(id, NULL)) {
        return;
    }
    struct timespec now;
    char text[ICA_SHA256_TEXT_SIZE];
    (void)clock_gettime(CLOCK_REALTIME, &now);
    const int64_t parts[] = {now.tv_sec, now.tv_nsec, getpid(), atomic_fetch_add(&n_calls, 1)};
    ica_sha256_of(parts, sizeof parts, text);
    (void)snprintf(id, ICA_RANDOM_ID_SIZE, "%.16s", text);
}
