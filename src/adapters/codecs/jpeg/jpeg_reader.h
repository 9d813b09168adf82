/* SPDX-License-Identifier: Apache-2.0 */
/* Reads one JPEG image. Results and errors are those of the codec port. */
#ifndef ICA_ADAPTERS_CODECS_JPEG_JPEG_READER_H
#define ICA_ADAPTERS_CODECS_JPEG_JPEG_READER_H

#include "ports/codec.h"

#define ICA_JPEG_NAME "jpeg"

/* How much of the image to decode. */
struct ica_jpeg_extent {
    /* use the smallest scale (1/8, 1/4, 1/2 or 1) that leaves this many pixels */
    uint32_t short_side;
    bool is_preview; /* the pixels may differ a little from libjpeg-turbo's */
};

enum ica_status ica_jpeg_read_header(const uint8_t *bytes, size_t size, struct ica_image_info *info,
                                     struct ica_error *err) ICA_MUST_CHECK;

enum ica_status ica_jpeg_read_pixels(const uint8_t *bytes, size_t size,
                                     struct ica_jpeg_extent extent, struct ica_raster_sink *sink,
                                     struct ica_error *err) ICA_MUST_CHECK;

#endif
