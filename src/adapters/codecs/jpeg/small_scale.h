/* SPDX-License-Identifier: Apache-2.0 */
/* Decodes the sequential JPEGs that cameras write at 1/8 or 1/4 scale. Only a block's lowest
 * frequencies show there, so the others, which are most of the file, are skipped rather than
 * decoded. At 1/8 the pixels are libjpeg-turbo's. At 1/4 they lack the fine detail that the library
 * lets alias into them. */
#ifndef ICA_ADAPTERS_CODECS_JPEG_SMALL_SCALE_H
#define ICA_ADAPTERS_CODECS_JPEG_SMALL_SCALE_H

#include "domain/image/raster_sink.h"

struct jpeg_decompress_struct;

/* `jpeg` has read its header from memory, and is not changed. Begins `sink` and gives it all rows.
 * A block becomes `block_side` pixels a side, 1 or 2.
 * False, with `sink` cleared, if the file is unusual, damaged or truncated, or memory is short:
 * the library is to decode it then, and to report what is wrong. */
bool ica_jpeg_decode_small(const struct jpeg_decompress_struct *jpeg, unsigned block_side,
                           struct ica_raster_sink *sink);

#endif
