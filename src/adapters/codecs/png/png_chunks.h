/* SPDX-License-Identifier: Apache-2.0 */
/* The chunks of a PNG, put right for libspng where other readers are more patient. */
#ifndef ICA_ADAPTERS_CODECS_PNG_PNG_CHUNKS_H
#define ICA_ADAPTERS_CODECS_PNG_PNG_CHUNKS_H

#include <stddef.h>
#include <stdint.h>

#define ICA_PNG_SIGNATURE_BYTES 8
#define ICA_PNG_CHUNK_OVERHEAD  12 /* length, type, checksum */

/* The data of the next chunk of that name after `previous`, which this function returned, or of the
 * first if that is NULL; it may stand before or after the pixels. NULL without one. */
const uint8_t *ica_png_find_chunk(const uint8_t *bytes, size_t size, const char name[4],
                                  const uint8_t *previous, uint32_t *length);

/* A copy of the file, to be freed by the caller, in which the palette comes before what needs it,
 * the chunks of pixels follow each other, and a last chunk that the file cuts off ends where the
 * file does (with a wrong checksum). NULL if the file is so already or memory is short. */
uint8_t *ica_png_mend(const uint8_t *bytes, size_t size, size_t *mended_size);

#endif
