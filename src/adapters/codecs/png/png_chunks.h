/* SPDX-License-Identifier: Apache-2.0 */
/* The parts of a PNG that are read without libspng. */
#ifndef ICA_ADAPTERS_CODECS_PNG_PNG_CHUNKS_H
#define ICA_ADAPTERS_CODECS_PNG_PNG_CHUNKS_H

#include <stddef.h>
#include <stdint.h>

#include "base/buffer.h"

/* ---- Chunks ---- */

/* Finds PNG chunks, and repairs defects that libspng rejects but other readers tolerate. */

#define ICA_PNG_SIGNATURE_BYTES 8
#define ICA_PNG_CHUNK_OVERHEAD  12 /* length, type, checksum */

/* The data of the next chunk named `name` after `previous` (an earlier result, or NULL to start),
 * before or after the pixel data. NULL if there is none. */
const uint8_t *ica_png_find_chunk(const uint8_t *bytes, size_t size, const char name[4],
                                  const uint8_t *previous, uint32_t *length);

/* A repaired copy of the file, which the caller frees: the palette precedes the chunks that need
 * it, IDAT chunks are consecutive, and a truncated last chunk ends with the file (with a wrong
 * checksum). NULL if no repair is needed or memory is short. */
uint8_t *ica_png_mend(const uint8_t *bytes, size_t size, size_t *mended_size);

/* ---- The XMP packet of a PNG ---- */

/* As the codec port's find_xmp. */
void ica_png_find_xmp(const uint8_t *bytes, size_t size, struct ica_buffer *packet);

#endif
