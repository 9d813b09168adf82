/* SPDX-License-Identifier: Apache-2.0 */
/* Numbers as most file formats store them: the most significant byte first. */
#ifndef ICA_BASE_BIG_ENDIAN_H
#define ICA_BASE_BIG_ENDIAN_H

#include <stddef.h>
#include <stdint.h>

/* The unsigned number in `count` bytes, at most 8. */
static inline uint64_t ica_big_endian(const uint8_t *bytes, size_t count)
{
    uint64_t value = 0;
    for (size_t i = 0; i < count; i++) {
        value = value << 8 | bytes[i];
    }
    return value;
}

#endif
