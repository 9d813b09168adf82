/* SPDX-License-Identifier: Apache-2.0 */
/* The XMP packet of a JPEG. */
#ifndef ICA_ADAPTERS_CODECS_JPEG_JPEG_XMP_H
#define ICA_ADAPTERS_CODECS_JPEG_JPEG_XMP_H

#include <stddef.h>
#include <stdint.h>

#include "base/buffer.h"

/* As the codec port's find_xmp. */
void ica_jpeg_find_xmp(const uint8_t *bytes, size_t size, struct ica_buffer *packet);

#endif
