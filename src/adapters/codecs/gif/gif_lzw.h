/* SPDX-License-Identifier: Apache-2.0 */
/* LZW decompression for GIF. */
#ifndef ICA_ADAPTERS_CODECS_GIF_GIF_LZW_H
#define ICA_ADAPTERS_CODECS_GIF_GIF_LZW_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Decompress a frame's data, which begins with the minimum code size, into at most `n` palette
 * indexes. Returns their count: fewer than `n` if the data ends early. `*damaged` says whether a
 * code was invalid. */
size_t ica_gif_unpack(const uint8_t *data, size_t size, uint8_t *indexes, size_t n, bool *damaged);

#endif
