/* SPDX-License-Identifier: Apache-2.0 */
/* Decodes JPEG at 1/8 or 1/4 scale. The arithmetic and its constants are those of libjpeg-turbo's
 * reduced inverse DCT and colour conversion. Like the library at 1/8, this gets 2 x 2 pixels from
 * each chroma block of a 4:2:0 file. Where chroma has fewer pixels than luma, they are repeated. */
#include "adapters/codecs/jpeg/small_scale.h"

#include <stdlib.h>
#include <string.h>

#include <jpeglib.h>

#include "adapters/codecs/jpeg/huffman.h"
#include "base/memory.h"

#define MAX_PLANES      3
#define MAX_SAMPLING    2
#define MAX_DC_SIZE     15
#define MAX_COEFFICIENT 2047 /* dequantised; no 8-bit picture has more, and nothing overflows */
#define MAX_MCU_SIDE    4    /* pixels: two blocks at 1/4 */
#define CENTRE          128

struct plane {
    struct ica_huffman dc_codes;
    struct ica_huffman ac_codes;
    struct ica_huffman_skips skips;
    int32_t quantisers[DCTSIZE2]; /* in zigzag order */
    int32_t dc;                   /* the previous block's DC coefficient */
    int16_t block[DCTSIZE2];
    uint8_t *rows; /* the pixels of one row of MCUs */
};

struct decoder {
    struct ica_scan_reader reader;
    struct plane planes[MAX_PLANES];
    size_t n_planes;
    size_t luma_side; /* pixels along a block's side */
    size_t chroma_side;
    size_t mcu_width; /* an MCU's size is counted in output pixels */
    size_t mcu_height;
    size_t stride; /* bytes per row of each plane */
    unsigned restart_interval;
    unsigned mcus_since_restart;
    unsigned n_restarts;
    uint8_t pixels[]; /* the planes' rows */
};

/* From zigzag order to row * 8 + column. */
static const uint8_t natural_order[DCTSIZE2] = {
    0,  1,  8,  16, 9,  2,  3,  10, 17, 24, 32, 25, 18, 11, 4,  5,  12, 19, 26, 33, 40, 48,
    41, 34, 27, 20, 13, 6,  7,  14, 21, 28, 35, 42, 49, 56, 57, 50, 43, 36, 29, 22, 15, 23,
    30, 37, 44, 51, 58, 59, 52, 45, 38, 31, 39, 46, 53, 60, 61, 54, 47, 55, 62, 63};

/* What each frequency adds to the mean of a block's first half, and takes from the second. */
static const int16_t half_weights[DCTSIZE] = {0, 29692, 0, -10426, 0, 6967, 0, -5906};
#define DC_WEIGHT   32768
#define COLUMN_BITS 13
#define ROW_BITS    20
#define SUM_BITS    18 /* a weighted sum is scaled by DC_WEIGHT and by the DCT's factor of 8 */

static int32_t descale(int32_t value, unsigned bits)
{
    return (value + (1 << (bits - 1))) >> bits;
}

static uint8_t clamp(int32_t value)
{
    value = value < 0 ? 0 : value;
    return (uint8_t)(value > UINT8_MAX ? UINT8_MAX : value);
}

/* The pixel for a sum of weighted coefficients. */
static uint8_t level_of(int64_t sum)
{
    return clamp(CENTRE + (int32_t)((sum + (1 << (SUM_BITS - 1))) >> SUM_BITS));
}

ICA_HOT bool read_dc(struct plane *plane, struct ica_bits *bits, int32_t *coefficient)
{
    int32_t difference;
    struct ica_huffman_code code = ica_huffman_read(&plane->dc_codes, bits, &difference);
    plane->dc += difference;
    *coefficient = plane->dc * plane->quantisers[0];
    return code.length && abs(*coefficient) <= MAX_COEFFICIENT;
}

/* One block as one pixel. */
ICA_HOT bool read_mean(struct plane *plane, struct ica_bits *bits, uint8_t *pixel)
{
    int32_t dc;
    if (!read_dc(plane, bits, &dc)) {
        return false;
    }
    *pixel = clamp(CENTRE + descale(dc, 3));
    return ica_huffman_skip_block(&plane->ac_codes, &plane->skips, bits, 1);
}

/* One block as 2 x 2 pixels, from the 2 x 2 lowest frequencies. */
ICA_HOT bool read_slopes(struct plane *plane, struct ica_bits *bits, uint8_t *pixels, size_t stride)
{
    enum { ACROSS = 1, DOWN = 2, DIAGONAL = 4, MAX_RUN = 15 }; /* positions in zigzag order */
    int16_t values[DIAGONAL + MAX_RUN + 1] = {0};
    int32_t dc;
    if (!read_dc(plane, bits, &dc)) {
        return false;
    }
    unsigned k = 1;
    while (k <= DIAGONAL) {
        int32_t value;
        struct ica_huffman_code code = ica_huffman_read(&plane->ac_codes, bits, &value);
        if (ica_huffman_ends_block(code.symbol)) {
            if (!code.length) {
                return false;
            }
            k = DCTSIZE2;
            break;
        }
        k += code.symbol >> 4;
        values[k++] = (int16_t)value;
    }
    const int64_t weight = half_weights[1];
    int64_t mean = (int64_t)dc * DC_WEIGHT;
    int64_t across = weight * values[ACROSS] * plane->quantisers[ACROSS];
    int64_t down = weight * values[DOWN] * plane->quantisers[DOWN];
    int64_t diagonal = weight * weight / DC_WEIGHT * values[DIAGONAL] * plane->quantisers[DIAGONAL];
    pixels[0] = level_of(mean + down + across + diagonal);
    pixels[1] = level_of(mean + down - across - diagonal);
    pixels[stride] = level_of(mean - down + across - diagonal);
    pixels[stride + 1] = level_of(mean - down - across + diagonal);
    return ica_huffman_skip_block(&plane->ac_codes, &plane->skips, bits, k);
}

ICA_HOT bool read_lowest(struct plane *plane, struct ica_bits *bits, size_t side, uint8_t *pixels,
                         size_t stride)
{
    return side == 1 ? read_mean(plane, bits, pixels) : read_slopes(plane, bits, pixels, stride);
}

/* The inverse DCT of a row to two pixels. */
static inline void put_halves(const int16_t row[DCTSIZE], uint8_t pixels[2])
{
    int32_t slope = 0;
    for (size_t x = 0; x < DCTSIZE; x++) {
        slope += row[x] * half_weights[x];
    }
    pixels[0] = clamp(CENTRE + descale(row[0] * DC_WEIGHT + slope, ROW_BITS));
    pixels[1] = clamp(CENTRE + descale(row[0] * DC_WEIGHT - slope, ROW_BITS));
}

/* The inverse DCT of a block to 2 x 2 pixels. Zeroes the rows that it uses. */
static void put_quarters(int16_t block[DCTSIZE2], uint8_t *pixels, size_t stride)
{
    int16_t upper[DCTSIZE];
    int16_t lower[DCTSIZE];
    for (size_t x = 0; x < DCTSIZE; x++) {
        int32_t slope = block[8 + x] * half_weights[1] + block[24 + x] * half_weights[3] +
                        block[40 + x] * half_weights[5] + block[56 + x] * half_weights[7];
        upper[x] = (int16_t)descale(block[x] * DC_WEIGHT + slope, COLUMN_BITS);
        lower[x] = (int16_t)descale(block[x] * DC_WEIGHT - slope, COLUMN_BITS);
    }
    memset(block, 0, DCTSIZE * sizeof *block);
    for (size_t y = 1; y < DCTSIZE; y += 2) {
        memset(block + y * DCTSIZE, 0, DCTSIZE * sizeof *block);
    }
    put_halves(upper, pixels);
    put_halves(lower, pixels + stride);
}

/* Write a block's non-zero coefficients, dequantised, into `block`. */
ICA_HOT bool read_block(struct plane *plane, struct ica_bits *bits, int16_t block[DCTSIZE2])
{
    int32_t value;
    if (!read_dc(plane, bits, &value)) {
        return false;
    }
    block[0] = (int16_t)value;
    for (unsigned k = 1; k < DCTSIZE2; k++) {
        struct ica_huffman_code code = ica_huffman_read(&plane->ac_codes, bits, &value);
        if (ica_huffman_ends_block(code.symbol)) {
            return code.length;
        }
        k += code.symbol >> 4;
        if (k >= DCTSIZE2 || abs(value * plane->quantisers[k]) > MAX_COEFFICIENT) {
            return false;
        }
        block[natural_order[k]] = (int16_t)(value * plane->quantisers[k]);
    }
    return true;
}

/* At 1/8, the chroma of a 4:2:0 file equals the library's only with all its frequencies. */
static bool needs_all_chroma(const struct decoder *decoder)
{
    return decoder->chroma_side > decoder->luma_side;
}

ICA_HOT bool read_chroma(const struct decoder *decoder, struct plane *plane, struct ica_bits *bits,
                         size_t mcu)
{
    uint8_t *pixels = plane->rows + mcu * decoder->chroma_side;
    if (needs_all_chroma(decoder)) {
        bool is_read = read_block(plane, bits, plane->block);
        put_quarters(plane->block, pixels, decoder->stride);
        return is_read;
    }
    return read_lowest(plane, bits, decoder->chroma_side, pixels, decoder->stride);
}

static bool restart_if_due(struct decoder *decoder)
{
    if (!decoder->restart_interval || decoder->mcus_since_restart++ < decoder->restart_interval) {
        return true;
    }
    decoder->mcus_since_restart = 1;
    for (size_t i = 0; i < decoder->n_planes; i++) {
        decoder->planes[i].dc = 0;
    }
    return ica_scan_restart(&decoder->reader, decoder->n_restarts++);
}

static bool read_mcu(struct decoder *decoder, size_t mcu)
{
    if (!restart_if_due(decoder)) {
        return false;
    }
    ica_scan_prepare(&decoder->reader);
    struct ica_bits bits = decoder->reader.bits;
    struct plane *luma = &decoder->planes[0];
    const size_t side = decoder->luma_side;
    const size_t stride = decoder->stride;
    const size_t left = mcu * decoder->mcu_width;
    for (size_t y = 0; y < decoder->mcu_height; y += side) {
        for (size_t x = left; x < left + decoder->mcu_width; x += side) {
            if (!read_lowest(luma, &bits, side, luma->rows + y * stride + x, stride)) {
                return false;
            }
        }
    }
    for (size_t i = 1; i < decoder->n_planes; i++) {
        if (!read_chroma(decoder, &decoder->planes[i], &bits, mcu)) {
            return false;
        }
    }
    decoder->reader.bits = bits;
    return !ica_scan_is_overrun(&decoder->reader);
}

/* Row `y` of the current MCUs, by JFIF's matrix in 16-bit fixed point. */
static void put_row(const struct decoder *decoder, size_t y, struct ica_raster_sink *sink)
{
    const size_t chroma_y = y * decoder->chroma_side / decoder->mcu_height;
    const unsigned shift = decoder->mcu_width > decoder->chroma_side;
    const uint8_t *luma = decoder->planes[0].rows + y * decoder->stride;
    const uint8_t *blue = decoder->planes[1].rows + chroma_y * decoder->stride;
    const uint8_t *red = decoder->planes[2].rows + chroma_y * decoder->stride;
    uint8_t *row = ica_raster_sink_next(sink);
    size_t width = sink->width;
    bool is_grey = decoder->n_planes == 1;
    for (size_t x = 0; x < width; x++) {
        int32_t value = luma[x];
        int32_t cb = is_grey ? 0 : blue[x >> shift] - CENTRE;
        int32_t cr = is_grey ? 0 : red[x >> shift] - CENTRE;
        row[3 * x] = clamp(value + descale(91881 * cr, 16));
        row[3 * x + 1] = clamp(value + descale(-22554 * cb - 46802 * cr, 16));
        row[3 * x + 2] = clamp(value + descale(116130 * cb, 16));
    }
    ica_raster_sink_row(sink, row);
}

static bool read_rows(struct decoder *decoder, struct ica_raster_sink *sink)
{
    for (size_t top = 0; top < sink->height; top += decoder->mcu_height) {
        for (size_t mcu = 0; mcu * decoder->mcu_width < sink->width; mcu++) {
            if (!read_mcu(decoder, mcu)) {
                return false;
            }
        }
        for (size_t y = 0; y < decoder->mcu_height; y++) {
            put_row(decoder, y, sink);
        }
    }
    return true;
}

/* Grey, or YCbCr as 4:4:4, 4:2:2, 4:4:0 or 4:2:0, in a single Huffman-coded scan. */
static bool is_supported(const struct jpeg_decompress_struct *jpeg)
{
    bool is_colour = jpeg->jpeg_color_space == JCS_YCbCr;
    if (jpeg->progressive_mode || jpeg->arith_code || jpeg->data_precision != BITS_IN_JSAMPLE ||
        (!is_colour && jpeg->jpeg_color_space != JCS_GRAYSCALE) ||
        jpeg->comps_in_scan != jpeg->num_components || jpeg->Ss != 0 || jpeg->Se != DCTSIZE2 - 1) {
        return false;
    }
    for (int i = 0; i < jpeg->num_components; i++) {
        const jpeg_component_info *component = &jpeg->comp_info[i];
        int most = i == 0 && is_colour ? MAX_SAMPLING : 1;
        if (jpeg->cur_comp_info[i] != component || component->h_samp_factor > most ||
            component->v_samp_factor > most || component->quant_tbl_no >= NUM_QUANT_TBLS ||
            component->dc_tbl_no >= NUM_HUFF_TBLS || component->ac_tbl_no >= NUM_HUFF_TBLS) {
            return false;
        }
    }
    return true;
}

static bool read_tables(const struct jpeg_decompress_struct *jpeg, size_t i, struct plane *plane)
{
    const JQUANT_TBL *quantisers = jpeg->quant_tbl_ptrs[jpeg->comp_info[i].quant_tbl_no];
    const JHUFF_TBL *dc = jpeg->dc_huff_tbl_ptrs[jpeg->comp_info[i].dc_tbl_no];
    const JHUFF_TBL *ac = jpeg->ac_huff_tbl_ptrs[jpeg->comp_info[i].ac_tbl_no];
    if (!quantisers || !dc || !ac) {
        return false;
    }
    bool is_valid = ica_huffman_init(&plane->dc_codes, dc->bits, dc->huffval) &&
                    ica_huffman_init(&plane->ac_codes, ac->bits, ac->huffval);
    for (size_t k = 0; k < DCTSIZE2; k++) {
        plane->quantisers[k] = quantisers->quantval[natural_order[k]];
        is_valid &= plane->quantisers[k] > 0 && plane->quantisers[k] <= MAX_COEFFICIENT;
    }
    for (size_t k = 0; k < ICA_HUFFMAN_MAX_SYMBOLS; k++) {
        is_valid &= dc->huffval[k] <= MAX_DC_SIZE;
    }
    return is_valid;
}

static bool prepare(struct decoder *decoder, const struct jpeg_decompress_struct *jpeg)
{
    decoder->n_planes = (size_t)jpeg->num_components;
    decoder->mcu_width = (size_t)jpeg->comp_info[0].h_samp_factor * decoder->luma_side;
    decoder->mcu_height = (size_t)jpeg->comp_info[0].v_samp_factor * decoder->luma_side;
    decoder->chroma_side = decoder->mcu_width > 1 && decoder->mcu_height > 1 ? 2 : 1;
    decoder->restart_interval = jpeg->restart_interval;
    for (size_t i = 0; i < MAX_PLANES; i++) {
        decoder->planes[i].rows = decoder->pixels + i * MAX_MCU_SIDE * decoder->stride;
    }
    for (size_t i = 0; i < decoder->n_planes; i++) {
        struct plane *plane = &decoder->planes[i];
        if (!read_tables(jpeg, i, plane)) {
            return false;
        }
        if (i == 0 || !needs_all_chroma(decoder)) {
            ica_huffman_skips_init(&plane->skips, &plane->ac_codes);
        }
    }
    ica_scan_open(&decoder->reader, jpeg->src->next_input_byte, jpeg->src->bytes_in_buffer);
    return true;
}

bool ica_jpeg_decode_small(const struct jpeg_decompress_struct *jpeg, unsigned block_side,
                           struct ica_raster_sink *sink)
{
    uint32_t width = (jpeg->image_width * block_side + DCTSIZE - 1) / DCTSIZE;
    uint32_t height = (jpeg->image_height * block_side + DCTSIZE - 1) / DCTSIZE;
    size_t stride = (size_t)width + MAX_MCU_SIDE; /* the last MCU may overhang */
    struct decoder *decoder =
        is_supported(jpeg) ? ica_array_new(1, sizeof *decoder + stride * MAX_MCU_SIDE * MAX_PLANES)
                           : NULL;
    bool is_decoded = false;
    if (decoder) {
        decoder->luma_side = block_side;
        decoder->stride = stride;
        is_decoded = prepare(decoder, jpeg) &&
                     ica_raster_sink_begin(sink, width, height, ICA_PIXELS_RGB, NULL) == ICA_OK &&
                     read_rows(decoder, sink);
    }
    if (!is_decoded) {
        ica_raster_sink_clear(sink);
    }
    free(decoder);
    return is_decoded;
}
