/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the first image of a file as pbm(5), pgm(5) and ppm(5) describe it: "P1" to "P6", the
 * width, the height and the value of white as text, and then the samples as text (plain) or bytes
 * (raw). */
#include "adapters/codecs/pnm/pnm_codec.h"

#include <ctype.h>

#include "domain/image/sample_range.h"

struct pnm {
    const uint8_t *at;
    const uint8_t *end;
    bool is_plain;
    bool is_bitmap; /* a bit per pixel, and 1 is black */
    bool is_colour;
    uint32_t width;
    uint32_t height;
    uint32_t white;
};

static void skip_comment(struct pnm *pnm)
{
    bool is_comment = pnm->at < pnm->end && *pnm->at == '#';
    while (is_comment && pnm->at < pnm->end && *pnm->at != '\n' && *pnm->at != '\r') {
        pnm->at++;
    }
}

static void skip_blanks(struct pnm *pnm)
{
    for (skip_comment(pnm); pnm->at < pnm->end && isspace(*pnm->at); skip_comment(pnm)) {
        pnm->at++;
    }
}

/* The digits of a plain bitmap need no blanks between them. */
static bool read_number(struct pnm *pnm, bool is_one_digit, uint32_t *out)
{
    skip_blanks(pnm);
    const uint8_t *first = pnm->at;
    const uint8_t *end = is_one_digit && first < pnm->end ? first + 1 : pnm->end;
    uint64_t value = 0;
    while (pnm->at < end && isdigit(*pnm->at) && value <= INT32_MAX) {
        value = 10 * value + (uint64_t)(*pnm->at++ - '0');
    }
    *out = (uint32_t)value;
    return pnm->at > first && value <= INT32_MAX;
}

/* A text may begin with "P1 " too, but hardly goes on with a number. */
static bool sniff(const uint8_t *bytes, size_t size)
{
    if (size < 3 || bytes[0] != 'P' || bytes[1] < '1' || bytes[1] > '6') {
        return false;
    }
    struct pnm pnm = {.at = bytes + 2, .end = bytes + size};
    skip_blanks(&pnm);
    return pnm.at > bytes + 2 && (pnm.at == pnm.end || isdigit(*pnm.at));
}

/* Leaves `pnm->at` at the first sample. */
static enum ica_status parse(const uint8_t *bytes, size_t size, struct pnm *pnm,
                             struct ica_error *err)
{
    *pnm = (struct pnm){.at = bytes, .end = bytes + size, .white = 1};
    bool is_valid = sniff(bytes, size);
    if (is_valid) {
        pnm->at += 2;
        pnm->is_plain = bytes[1] <= '3';
        pnm->is_bitmap = bytes[1] == '1' || bytes[1] == '4';
        pnm->is_colour = bytes[1] == '3' || bytes[1] == '6';
        is_valid = read_number(pnm, false, &pnm->width) && read_number(pnm, false, &pnm->height) &&
                   (pnm->is_bitmap || read_number(pnm, false, &pnm->white));
        skip_comment(pnm);
    }
    if (!is_valid || !pnm->width || !pnm->height || !pnm->white || pnm->white > UINT16_MAX ||
        pnm->at == pnm->end || !isspace(*pnm->at)) {
        return ica_error_set(
            err, ICA_ECORRUPT,
            "The PNM file's header lacks a size, or a maximum value from 1 to 65535.");
    }
    /* One blank ends the header, unless all its lines end as on Windows. */
    bool is_crlf = bytes[2] == '\r' && bytes[3] == '\n' && pnm->end - pnm->at > 1 &&
                   pnm->at[0] == '\r' && pnm->at[1] == '\n';
    pnm->at += is_crlf ? 2 : 1;
    return ICA_OK;
}

static enum ica_status read_header(const uint8_t *bytes, size_t size, struct ica_image_info *info,
                                   struct ica_error *err)
{
    struct pnm pnm;
    enum ica_status status = parse(bytes, size, &pnm, err);
    *info = (struct ica_image_info){.format = ica_pnm_codec.name,
                                    .foreign = true,
                                    .width = pnm.width,
                                    .height = pnm.height,
                                    .orientation = ICA_ORIENTATION_UPRIGHT};
    return status;
}

static bool read_sample(struct pnm *pnm, uint32_t x, uint32_t *out)
{
    if (pnm->is_plain) {
        return read_number(pnm, pnm->is_bitmap, out);
    }
    int size = pnm->white > UINT8_MAX ? 2 : 1;
    if (pnm->end - pnm->at < size) {
        return false;
    }
    *out = size == 2 ? (uint32_t)pnm->at[0] << 8 | pnm->at[1] : pnm->at[0];
    if (pnm->is_bitmap) { /* each row begins with a new byte */
        *out = *out >> (7 - x % 8) & 1U;
        size = x % 8 == 7 || x + 1 == pnm->width;
    }
    pnm->at += size;
    return true;
}

static struct ica_sample_range find_range(struct pnm pnm)
{
    struct ica_sample_range range = ica_sample_range_empty(pnm.white);
    uint64_t n = (uint64_t)pnm.width * pnm.height * (pnm.is_colour ? ICA_PIXELS_RGB : 1);
    for (uint32_t value = 0;
         n > 0 && !ica_sample_range_is_wide(&range) && read_sample(&pnm, 0, &value); n--) {
        ica_sample_range_add(&range, value);
    }
    return range;
}

/* `range` is NULL unless the samples are stretched. */
static bool read_row(struct pnm *pnm, const struct ica_sample_range *range, uint8_t *rgb)
{
    uint32_t value = 0;
    for (uint32_t x = 0; x < pnm->width; x++) {
        for (int c = 0; c < ICA_PIXELS_RGB; c++) {
            if ((c == 0 || pnm->is_colour) && !read_sample(pnm, x, &value)) {
                return false;
            }
            uint32_t level = range ? ica_sample_stretch(range, value)
                             : value < pnm->white
                                 ? (value * UINT8_MAX + pnm->white / 2) / pnm->white
                                 : UINT8_MAX;
            *rgb++ = (uint8_t)(pnm->is_bitmap ? UINT8_MAX - level : level);
        }
    }
    return true;
}

static enum ica_status decode(const uint8_t *bytes, size_t size, const struct ica_image_info *info,
                              struct ica_raster_sink *sink, struct ica_error *err)
{
    struct pnm pnm;
    (void)info;
    enum ica_status status = parse(bytes, size, &pnm, err);
    status =
        status ? status : ica_raster_sink_begin(sink, pnm.width, pnm.height, ICA_PIXELS_RGB, err);
    const struct ica_sample_range range = status ? (struct ica_sample_range){0} : find_range(pnm);
    sink->is_stretched = ica_sample_range_is_narrow(&range);
    for (uint32_t y = 0; y < pnm.height && !status; y++) {
        uint8_t *row = ica_raster_sink_next(sink);
        if (!read_row(&pnm, sink->is_stretched ? &range : NULL, row)) {
            return ica_raster_sink_end_early(sink)
                       ? ICA_OK
                       : ica_error_set(err, ICA_ECORRUPT, "The PNM file is truncated or damaged.");
        }
        ica_raster_sink_row(sink, row);
    }
    return status ? status : ica_raster_sink_end(sink, err);
}

const struct ica_codec ica_pnm_codec = {
    .name = "pnm", .sniff = sniff, .read_header = read_header, .decode = decode};
