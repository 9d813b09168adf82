/* SPDX-License-Identifier: Apache-2.0 */
/* Numbers as file formats store them. */
#ifndef ICA_BASE_BYTE_ORDER_H
#define ICA_BASE_BYTE_ORDER_H

#include <stddef.h>
#include <stdint.h>

/* The unsigned number in `count` bytes, at most 8, with the most significant first. */
static inline uint64_t ica_big_endian(const uint8_t *bytes, size_t count)
{
    uint64_t value = 0;
    for (size_t i = 0; i < count; i++) {
        value = value << 8 | bytes[i];
    }
    return value;
}

/* The same with the least significant first, for at most 4 bytes. */
static inline uint32_t ica_little_endian(const uint8_t *bytes, size_t count)
{
    uint32_t value = 0;
    for (size_t i = 0; i < count; i++) {
        value |= (uint32_t)bytes[i] << (8 * i);
    }
    return value;
}

#endif
