/* SPDX-License-Identifier: Apache-2.0 */
/* Fast "draft" decoding of 8-bit 4:2:0 HEVC tiles that will be downscaled: a libheif plugin that
 * skips the loop filters, and conversion to RGB at half size. */
#include "adapters/codecs/heif/heif_draft.h"

#include <limits.h>
#include <string.h>

#include <libde265/de265.h>
#include <libheif/heif_plugin.h>

#define N_PLANES        3 /* both libraries number Y, Cb and Cr from 0 */
#define LENGTH_BYTES    4 /* length prefix of each NAL unit */
#define LOWEST_PRIORITY 1 /* the plugin is used only when asked for by name */

/* ---- The plugin ---- */

static struct heif_error make_error(bool is_good)
{
    return (struct heif_error){is_good ? heif_error_Ok : heif_error_Decoder_plugin_error,
                               heif_suberror_Unspecified, ""};
}

static const char *name(void)
{
    return "libde265 without loop filters";
}

static int priority(enum heif_compression_format format)
{
    return format == heif_compression_HEVC ? LOWEST_PRIORITY : 0;
}

static struct heif_error new_decoder(void **decoder)
{
    *decoder = de265_new_decoder();
    if (*decoder) {
        de265_set_parameter_bool(*decoder, DE265_DECODER_PARAM_DISABLE_DEBLOCKING, 1);
        de265_set_parameter_bool(*decoder, DE265_DECODER_PARAM_DISABLE_SAO, 1);
    }
    return make_error(*decoder != NULL);
}

static struct heif_error new_limited_decoder(void **decoder,
                                             const struct heif_decoder_plugin_options *options)
{
    struct heif_error error = new_decoder(decoder);
    if (*decoder && options->limits && options->limits->max_image_size_pixels <= UINT32_MAX) {
        de265_get_security_limits(*decoder)->max_image_size_pixels =
            (uint32_t)options->limits->max_image_size_pixels;
    }
    return error;
}

static void free_decoder(void *decoder)
{
    (void)de265_free_decoder(decoder);
}

static struct heif_error push(void *decoder, const void *data, size_t size)
{
    const uint8_t *at = data;
    while (size >= LENGTH_BYTES) {
        size_t length = (size_t)at[0] << 24 | (size_t)at[1] << 16 | (size_t)at[2] << 8 | at[3];
        if (length > size - LENGTH_BYTES || length > INT_MAX ||
            de265_push_NAL(decoder, at + LENGTH_BYTES, (int)length, 0, NULL)) {
            break;
        }
        at += LENGTH_BYTES + length;
        size -= LENGTH_BYTES + length;
    }
    return make_error(size == 0);
}

static struct heif_error flush(void *decoder)
{
    return make_error(!de265_flush_data(decoder));
}

static bool copy_plane(const struct de265_image *from, int plane, struct heif_image *to)
{
    int width = de265_get_image_width(from, plane);
    int height = de265_get_image_height(from, plane);
    enum heif_channel channel = (enum heif_channel)plane;
    if (de265_get_bits_per_pixel(from, plane) != CHAR_BIT || width <= 0 || height <= 0 ||
        heif_image_add_plane(to, channel, width, height, CHAR_BIT).code) {
        return false;
    }
    int from_stride = 0;
    size_t to_stride = 0;
    const uint8_t *from_rows = de265_get_image_plane(from, plane, &from_stride);
    uint8_t *to_rows = heif_image_get_plane2(to, channel, &to_stride);
    for (size_t y = 0; y < (size_t)height; y++) {
        memcpy(to_rows + y * to_stride, from_rows + y * (size_t)from_stride, (size_t)width);
    }
    return true;
}

static struct heif_error decode(void *decoder, struct heif_image **out)
{
    const struct de265_image *picture = NULL;
    for (int more = 1; more && !picture && !de265_decode(decoder, &more);) {
        picture = de265_peek_next_picture(decoder);
    }
    if (!picture || de265_get_chroma_format(picture) != de265_chroma_420 ||
        heif_image_create(de265_get_image_width(picture, 0), de265_get_image_height(picture, 0),
                          heif_colorspace_YCbCr, heif_chroma_420, out)
            .code) {
        return make_error(false);
    }
    const struct heif_color_profile_nclx colours = {
        .version = 1,
        .color_primaries = heif_color_primaries_unspecified,
        .transfer_characteristics = heif_transfer_characteristic_unspecified,
        .matrix_coefficients =
            (enum heif_matrix_coefficients)de265_get_image_matrix_coefficients(picture),
        .full_range_flag = (uint8_t)de265_get_image_full_range_flag(picture),
    };
    bool is_good = !heif_image_set_nclx_color_profile(*out, &colours).code;
    for (int plane = 0; plane < N_PLANES && is_good; plane++) {
        is_good = copy_plane(picture, plane, *out);
    }
    if (!is_good) {
        heif_image_release(*out);
        *out = NULL;
    }
    return make_error(is_good);
}

const struct heif_decoder_plugin ica_heif_draft_plugin = {
    .plugin_api_version = 6,
    .id_name = ICA_HEIF_DRAFT_DECODER,
    .get_plugin_name = name,
    .does_support_format = priority,
    .new_decoder = new_decoder,
    .new_decoder2 = new_limited_decoder,
    .free_decoder = free_decoder,
    .push_data = push,
    .flush_data = flush,
    .decode_image = decode,
};

/* ---- RGB at half the size ---- */

#define ONE       65536 /* 1.0 in 16.16 fixed point */
#define NO_CHROMA 128

/* From YCbCr to RGB (ITU-T H.273), in fixed point. */
struct matrix {
    int32_t black; /* black level, as the sum of four luma samples */
    int32_t luma;  /* the factor of such a sum */
    int32_t red_by_cr;
    int32_t green_by_cr;
    int32_t green_by_cb;
    int32_t blue_by_cb;
};

/* BT.709 or BT.601. The latter in full range is also libheif's default. */
static bool find_matrix(const struct heif_image *tile, struct matrix *out)
{
    struct heif_color_profile_nclx *colours = NULL;
    struct heif_error error = heif_image_get_nclx_color_profile(tile, &colours);
    enum heif_matrix_coefficients kind =
        error.code ? heif_matrix_coefficients_unspecified : colours->matrix_coefficients;
    bool is_full_range = error.code || colours->full_range_flag;
    heif_nclx_color_profile_free(colours);
    bool is_709 = kind == heif_matrix_coefficients_ITU_R_BT_709_5;
    double red = is_709 ? 0.2126 : 0.299;
    double blue = is_709 ? 0.0722 : 0.114;
    double chroma = 2 * ONE * (is_full_range ? 1 : 255.0 / 224);
    *out = (struct matrix){
        .black = is_full_range ? 0 : 4 * 16,
        .luma = (int32_t)(ONE * (is_full_range ? 1 : 255.0 / 219) / 4),
        .red_by_cr = (int32_t)(chroma * (1 - red)),
        .green_by_cr = (int32_t)(chroma * (1 - red) * red / (red + blue - 1)),
        .green_by_cb = (int32_t)(chroma * (1 - blue) * blue / (red + blue - 1)),
        .blue_by_cb = (int32_t)(chroma * (1 - blue)),
    };
    return is_709 || kind == heif_matrix_coefficients_unspecified ||
           kind == heif_matrix_coefficients_ITU_R_BT_470_6_System_B_G ||
           kind == heif_matrix_coefficients_ITU_R_BT_601_6;
}

static uint8_t to_sample(int32_t value)
{
    value = value < 0 ? 0 : value / ONE;
    return (uint8_t)(value > UINT8_MAX ? UINT8_MAX : value);
}

bool ica_heif_paste_draft(const struct heif_image *tile, size_t width, struct ica_pixels *strip,
                          size_t left)
{
    struct matrix m;
    const uint8_t *planes[N_PLANES];
    size_t strides[N_PLANES];
    if (heif_image_get_chroma_format(tile) != heif_chroma_420 || !find_matrix(tile, &m)) {
        return false;
    }
    for (enum heif_channel c = heif_channel_Y; c < N_PLANES; c++) {
        int64_t scale = c == heif_channel_Y ? 2 : 1;
        planes[c] = heif_image_get_plane_readonly2(tile, c, &strides[c]);
        if (!planes[c] || heif_image_get_width(tile, c) < scale * (int64_t)width ||
            heif_image_get_height(tile, c) < scale * strip->height) {
            return false;
        }
    }
    for (uint32_t y = 0; y < strip->height; y++) {
        const uint8_t *upper = planes[0] + 2 * strides[0] * y;
        const uint8_t *lower = upper + strides[0];
        const uint8_t *blues = planes[1] + strides[1] * y;
        const uint8_t *reds = planes[2] + strides[2] * y;
        uint8_t *rgb = ica_pixels_row(strip, y) + left * ICA_PIXELS_RGB;
        for (size_t x = 0; x < width; x++, rgb += ICA_PIXELS_RGB) {
            int32_t sum = upper[2 * x] + upper[2 * x + 1] + lower[2 * x] + lower[2 * x + 1];
            int32_t luma = (sum - m.black) * m.luma + ONE / 2;
            int32_t cb = blues[x] - NO_CHROMA;
            int32_t cr = reds[x] - NO_CHROMA;
            rgb[0] = to_sample(luma + m.red_by_cr * cr);
            rgb[1] = to_sample(luma + m.green_by_cr * cr + m.green_by_cb * cb);
            rgb[2] = to_sample(luma + m.blue_by_cb * cb);
        }
    }
    return true;
}
