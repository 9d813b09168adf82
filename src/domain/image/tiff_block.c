/* SPDX-License-Identifier: Apache-2.0 */
/* All reads go through `ica_tiff_block_uint`, which refuses to leave the block. */
#include "domain/image/tiff_block.h"

#include "base/memory.h"

#define ENTRY_BYTES        12
#define INLINE_BYTES       4   /* values up to this size are stored in the entry itself */
#define MAX_DIRECTORY_SIZE 512 /* entries; cameras write fewer than 100 */

bool ica_tiff_block_uint(const struct ica_tiff_block *block, size_t offset, size_t count,
                         uint32_t *out)
{
    if (offset > block->size || block->size - offset < count) {
        return false;
    }
    uint32_t value = 0;
    for (size_t i = 0; i < count; i++) {
        value = value << 8 | block->bytes[offset + (block->big_endian ? i : count - 1 - i)];
    }
    *out = value;
    return true;
}

bool ica_tiff_block_open(struct ica_tiff_block *block, const uint8_t *bytes, size_t size,
                         uint32_t *directory)
{
    static const uint32_t marks[] = {42, 'U', 'O' << 8 | 'R', 'S' << 8 | 'R'};
    uint32_t mark;
    if (size < 2 || bytes[0] != bytes[1] || (bytes[0] != 'I' && bytes[0] != 'M')) {
        return false;
    }
    *block = (struct ica_tiff_block){.bytes = bytes, .size = size, .big_endian = bytes[0] == 'M'};
    if (!ica_tiff_block_uint(block, 2, 2, &mark)) {
        return false;
    }
    for (size_t i = 0; i < ICA_ARRAY_LEN(marks); i++) {
        if (mark == marks[i]) {
            return ica_tiff_block_uint(block, 4, 4, directory);
        }
    }
    return false;
}

uint32_t ica_tiff_block_entries(const struct ica_tiff_block *block, uint32_t offset)
{
    uint32_t count;
    return ica_tiff_block_uint(block, offset, 2, &count) && count <= MAX_DIRECTORY_SIZE ? count : 0;
}

static size_t type_bytes(uint32_t type)
{
    static const uint8_t bytes[] = {0, 1, 1, 2, 4, 8, 1, 1, 2, 4, 8, 4, 8, 4};
    return type < sizeof bytes ? bytes[type] : (size_t)(type == ICA_TIFF_UTF8);
}

bool ica_tiff_block_entry(const struct ica_tiff_block *block, uint32_t offset, uint32_t i,
                          struct ica_tiff_entry *entry)
{
    size_t at = (size_t)offset + 2 + (size_t)i * ENTRY_BYTES;
    uint32_t value;
    if (!ica_tiff_block_uint(block, at, 2, &entry->tag) ||
        !ica_tiff_block_uint(block, at + 2, 2, &entry->type) ||
        !ica_tiff_block_uint(block, at + 4, 4, &entry->count) ||
        !ica_tiff_block_uint(block, at + 8, 4, &value)) {
        return false;
    }
    uint64_t size = (uint64_t)entry->count * type_bytes(entry->type);
    entry->value = size <= INLINE_BYTES ? at + 8 : value;
    return entry->value <= block->size && size <= block->size - entry->value;
}

bool ica_tiff_block_next(const struct ica_tiff_block *block, uint32_t offset, uint32_t *next)
{
    size_t end = (size_t)offset + 2 + (size_t)ica_tiff_block_entries(block, offset) * ENTRY_BYTES;
    return ica_tiff_block_uint(block, end, 4, next);
}

bool ica_tiff_entry_uint(const struct ica_tiff_block *block, const struct ica_tiff_entry *entry,
                         uint32_t i, uint32_t *out)
{
    if ((i && i >= entry->count) ||
        (entry->type != ICA_TIFF_SHORT && entry->type != ICA_TIFF_LONG)) {
        return false;
    }
    size_t bytes = type_bytes(entry->type);
    return ica_tiff_block_uint(block, entry->value + i * bytes, bytes, out);
}
