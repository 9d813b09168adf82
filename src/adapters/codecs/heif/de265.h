/* SPDX-License-Identifier: Apache-2.0 */
/* What is used of libde265 1.1. The pinned package has the library but not its header, and the
 * headers of the distributions are too old. Functions that can fail return 0 for success. */
#ifndef ICA_ADAPTERS_CODECS_HEIF_DE265_H
#define ICA_ADAPTERS_CODECS_HEIF_DE265_H

#include <stdint.h>

#define DE265_CHROMA_420                       1
#define DE265_DECODER_PARAM_DISABLE_DEBLOCKING 7
#define DE265_DECODER_PARAM_DISABLE_SAO        8

struct de265_image;

/* Only the leading members of the library's struct. */
struct de265_security_limits {
    uint8_t version;
    uint32_t max_image_size_pixels;
};

void *de265_new_decoder(void);
int de265_free_decoder(void *decoder);
struct de265_security_limits *de265_get_security_limits(void *decoder);
void de265_set_parameter_bool(void *decoder, int parameter, int value);
/* NOLINTNEXTLINE(readability-identifier-naming) */
int de265_push_NAL(void *decoder, const void *data, int length, int64_t time, void *user_data);
int de265_flush_data(void *decoder);
int de265_decode(void *decoder, int *more);
const struct de265_image *de265_peek_next_picture(void *decoder);

int de265_get_chroma_format(const struct de265_image *image);
int de265_get_bits_per_pixel(const struct de265_image *image, int channel);
int de265_get_image_width(const struct de265_image *image, int channel);
int de265_get_image_height(const struct de265_image *image, int channel);
const uint8_t *de265_get_image_plane(const struct de265_image *image, int channel, int *stride);
int de265_get_image_full_range_flag(const struct de265_image *image);
int de265_get_image_matrix_coefficients(const struct de265_image *image);

#endif
