/* SPDX-License-Identifier: Apache-2.0 */
#include "base/sha256.h"

#include <nettle/version.h>

void ica_sha256_init(struct ica_sha256 *hash)
{
    sha256_init(&hash->context);
}

void ica_sha256_add(struct ica_sha256 *hash, const void *bytes, size_t size)
{
    if (size > 0) { /* `bytes` may be NULL otherwise */
        sha256_update(&hash->context, size, bytes);
    }
}

void ica_sha256_text(struct ica_sha256 *hash, char text[ICA_SHA256_TEXT_SIZE])
{
    static const char digits[] = "0123456789abcdef";
    uint8_t digest[SHA256_DIGEST_SIZE];
#if NETTLE_VERSION_MAJOR >= 4
    sha256_digest(&hash->context, digest);
#else
    sha256_digest(&hash->context, sizeof digest, digest);
#endif
    for (size_t i = 0; i < sizeof digest; i++) {
        text[2 * i] = digits[digest[i] >> 4];
        text[2 * i + 1] = digits[digest[i] & 15];
    }
    text[2 * sizeof digest] = '\0';
}

void ica_sha256_of(const void *bytes, size_t size, char text[ICA_SHA256_TEXT_SIZE])
{
    struct ica_sha256 hash;
    ica_sha256_init(&hash);
    ica_sha256_add(&hash, bytes, size);
    ica_sha256_text(&hash, text);
}
