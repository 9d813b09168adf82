/* SPDX-License-Identifier: Apache-2.0 */
/* SHA-256 (FIPS 180-4), to identify and verify files. */
#ifndef ICA_BASE_SHA256_H
#define ICA_BASE_SHA256_H

#include <nettle/sha2.h>
#include <stddef.h>
#include <stdint.h>

#define ICA_SHA256_TEXT_SIZE 65

struct ica_sha256 {
    struct sha256_ctx context;
};

void ica_sha256_init(struct ica_sha256 *hash);

void ica_sha256_add(struct ica_sha256 *hash, const void *bytes, size_t size);

/* Write the hash of all that was added as 64 hexadecimal digits in lower case. Nothing may be added
 * afterwards. */
void ica_sha256_text(struct ica_sha256 *hash, char text[ICA_SHA256_TEXT_SIZE]);

/* The three calls above, for bytes that are all at hand. */
void ica_sha256_of(const void *bytes, size_t size, char text[ICA_SHA256_TEXT_SIZE]);

/* The first 60 bits of a hash's text, plus 1: enough to notice a change. 0 for "". */
static inline int64_t ica_sha256_prefix(const char *text)
{
    int64_t prefix = 0;
    for (int i = 0; i < 15 && text[i]; i++) {
        prefix = 16 * prefix + (text[i] <= '9' ? text[i] - '0' : text[i] - 'a' + 10) % 16;
    }
    return prefix + (*text != 0);
}

#endif
