/* SPDX-License-Identifier: Apache-2.0 */
/* FNV-1a with 64 bits (isthe.com/chongo/tech/comp/fnv): a quick hash, not a cryptographic one. */
#ifndef ICA_BASE_FNV_H
#define ICA_BASE_FNV_H

#include <stddef.h>
#include <stdint.h>

static inline uint64_t ica_fnv(const void *bytes, size_t size)
{
    uint64_t hash = UINT64_C(0xcbf29ce484222325);
    for (size_t i = 0; i < size; i++) {
        hash = (hash ^ ((const uint8_t *)bytes)[i]) * UINT64_C(0x100000001b3);
    }
    return hash;
}

#endif
