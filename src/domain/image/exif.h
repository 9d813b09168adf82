/* SPDX-License-Identifier: Apache-2.0 */
/* Reads orientation, date, camera and place from an EXIF block. */
#ifndef ICA_DOMAIN_IMAGE_EXIF_H
#define ICA_DOMAIN_IMAGE_EXIF_H

#include <stddef.h>
#include <stdint.h>

#include "domain/image/image.h"

/* A private TIFF tag, in which the helper programs pass on the source image's whole EXIF block. The
 * orientation in that block is ignored. */
#define ICA_EXIF_BLOCK_TAG 65000

/* Read `orientation`, `taken_at` and `facts` from an EXIF block (TIFF structure, with or without
 * "Exif\0\0" before it; CIPA DC-008). Never reads outside `size` bytes; whatever is missing or
 * wrong leaves the default: upright, no date, nothing known. */
void ica_exif_read(const uint8_t *bytes, size_t size, struct ica_image_info *info);

/* Like ica_exif_read(), without the orientation, for a Canon CR3 file, which stores the EXIF
 * directories in separate boxes. */
void ica_exif_read_cr3(const uint8_t *bytes, size_t size, struct ica_image_info *info);

/* The date of an image in ISO 8601, local time: "2024-05-01T10:20:30"; "" without a date. */
void ica_image_date(const struct ica_image_info *info, char date[ICA_TAKEN_AT_SIZE]);

#endif
