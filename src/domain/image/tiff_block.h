/* SPDX-License-Identifier: Apache-2.0 */
/* The structure of TIFF files, which EXIF blocks and most raw photos have too: directories of
 * entries. Nothing is ever read outside the block, whatever its offsets say. */
#ifndef ICA_DOMAIN_IMAGE_TIFF_BLOCK_H
#define ICA_DOMAIN_IMAGE_TIFF_BLOCK_H

#include <stddef.h>
#include <stdint.h>

struct ica_tiff_block {
    const uint8_t *bytes;
    size_t size;
    bool big_endian;
};

struct ica_tiff_entry {
    uint32_t tag;
    uint32_t type;
    uint32_t count;
    size_t value; /* offset of the first value in the block */
};

#define ICA_TIFF_BYTE            1
#define ICA_TIFF_ASCII           2
#define ICA_TIFF_SHORT           3
#define ICA_TIFF_LONG            4
#define ICA_TIFF_RATIONAL        5
#define ICA_TIFF_UNDEFINED       7
#define ICA_TIFF_SIGNED_RATIONAL 10
#define ICA_TIFF_UTF8            129 /* Exif 3.0 */

/* Read the header: the byte order and where the first directory is. The magic numbers of Olympus'
 * and Panasonic's raw photos count as TIFF's. False if there is no such header. */
bool ica_tiff_block_open(struct ica_tiff_block *block, const uint8_t *bytes, size_t size,
                         uint32_t *directory);

/* The `count`-byte number (1 to 4) at `offset`; false if it is not inside the block. */
bool ica_tiff_block_uint(const struct ica_tiff_block *block, size_t offset, size_t count,
                         uint32_t *out);

/* How many entries the directory at `offset` has; 0 if the offset is invalid. */
uint32_t ica_tiff_block_entries(const struct ica_tiff_block *block, uint32_t offset);

/* Entry `i` of the directory; false if it, or its values, are not inside the block. */
bool ica_tiff_block_entry(const struct ica_tiff_block *block, uint32_t offset, uint32_t i,
                          struct ica_tiff_entry *entry);

/* Where the directory after the one at `offset` is; 0 after the last. */
bool ica_tiff_block_next(const struct ica_tiff_block *block, uint32_t offset, uint32_t *next);

/* Value `i` of an entry; false beyond its count and for types other than SHORT and LONG. A count of
 * 0, which some cameras write, stands for 1. */
bool ica_tiff_entry_uint(const struct ica_tiff_block *block, const struct ica_tiff_entry *entry,
                         uint32_t i, uint32_t *out);

#endif
