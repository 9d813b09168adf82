/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the size from a JPEG's frame header. */
#ifndef ICA_DOMAIN_IMAGE_JPEG_SIZE_H
#define ICA_DOMAIN_IMAGE_JPEG_SIZE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Width and height of an ordinary JPEG, baseline or progressive. False for anything else, including
 * the lossless JPEG in which raw photos store sensor data. */
bool ica_jpeg_size(const uint8_t *bytes, size_t size, uint32_t *width, uint32_t *height);

#endif
