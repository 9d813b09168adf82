/* SPDX-License-Identifier: Apache-2.0 */
/* Planes have depths of their own, and those of colour differences may have fewer columns and rows.
 * Further planes than those of the colours count only if the file says that they are alpha. */
#include "adapters/codecs/jpeg2000/jpeg2000_rows.h"

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"

#define MAX_DEPTH        31
#define MAX_PLANES       4
#define ICC_SPACE_OFFSET 16

enum colours {
    COLOURS_GREY,
    COLOURS_RGB,
    COLOURS_YCC,
    COLOURS_INKS,
};

struct planes {
    enum colours colours;
    const opj_image_comp_t *plane[MAX_PLANES]; /* of the colours, then alpha */
    size_t n;
    bool transparent;
};

static bool has_cmyk_profile(const opj_image_t *image)
{
    return image->icc_profile_len > ICC_SPACE_OFFSET + 4 &&
           memcmp(image->icc_profile_buf + ICC_SPACE_OFFSET, "CMYK", 4) == 0;
}

static enum colours find_colours(const opj_image_t *image)
{
    const opj_image_comp_t *planes = image->comps;
    if (image->numcomps < 3) {
        return COLOURS_GREY;
    }
    if (image->numcomps > 3 && (image->color_space == OPJ_CLRSPC_CMYK || has_cmyk_profile(image))) {
        return COLOURS_INKS;
    }
    bool coarse = planes[1].dx > planes[0].dx && planes[2].dx > planes[0].dx;
    return image->color_space == OPJ_CLRSPC_SYCC || image->color_space == OPJ_CLRSPC_EYCC || coarse
               ? COLOURS_YCC
               : COLOURS_RGB;
}

static struct planes choose_planes(const opj_image_t *image)
{
    static const size_t n_colours[] = {
        [COLOURS_GREY] = 1, [COLOURS_RGB] = 3, [COLOURS_YCC] = 3, [COLOURS_INKS] = 4};
    struct planes planes = {.colours = find_colours(image)};
    for (size_t n = n_colours[planes.colours]; planes.n < n; planes.n++) {
        planes.plane[planes.n] = &image->comps[planes.n];
    }
    if (planes.n < MAX_PLANES && image->numcomps > planes.n && image->comps[planes.n].alpha) {
        planes.plane[planes.n] = &image->comps[planes.n];
        planes.n++;
        planes.transparent = true;
    }
    return planes;
}

enum ica_status ica_jpeg2000_check(const opj_image_t *image, struct ica_error *err)
{
    for (size_t i = 0; i < image->numcomps && i < MAX_PLANES; i++) {
        const opj_image_comp_t *plane = &image->comps[i];
        if (plane->w == 0 || plane->h == 0 || plane->prec == 0) {
            return ica_error_set(err, ICA_ECORRUPT, "The JPEG 2000 picture is empty.");
        }
        if (plane->prec > MAX_DEPTH) {
            return ica_error_set(err, ICA_EUNAVAILABLE,
                                 "JPEG 2000 pictures with %u bits cannot be read here.",
                                 plane->prec);
        }
    }
    /* How the library marks it. */
    if (image->icc_profile_buf && image->icc_profile_len == 0) {
        return ica_error_set(err, ICA_EUNAVAILABLE,
                             "JPEG 2000 pictures in Lab colours cannot be read here.");
    }
    return image->numcomps > 0
               ? ICA_OK
               : ica_error_set(err, ICA_ECORRUPT, "The JPEG 2000 picture is empty.");
}

/* A row of one plane as bytes, each `stride` after the one before. */
static void read_plane(const opj_image_comp_t *plane, uint32_t y, uint32_t width, uint32_t height,
                       uint8_t *to, size_t stride)
{
    int64_t most = (INT64_C(1) << plane->prec) - 1;
    int64_t lowest = plane->sgnd ? -(most / 2) - 1 : 0;
    const OPJ_INT32 *row = plane->data + (size_t)((uint64_t)y * plane->h / height) * plane->w;
    for (uint32_t x = 0; x < width; x++, to += stride) {
        uint32_t column = plane->w == width ? x : (uint32_t)((uint64_t)x * plane->w / width);
        int64_t level = row[column] - lowest;
        level = level < 0 ? 0 : level > most ? most : level;
        *to = (uint8_t)(plane->prec > 8 ? level >> (plane->prec - 8) : level * 255 / most);
    }
}

static uint8_t clamp(int32_t level)
{
    return (uint8_t)(level < 0 ? 0 : level > 255 ? 255 : level);
}

/* ITU-R BT.601 without head room, as in JPEG, in 1/65536. */
static void convert_ycc(uint8_t *pixel)
{
    int32_t luma = pixel[0] * 65536 + 32768;
    int32_t cb = pixel[1] - 128;
    int32_t cr = pixel[2] - 128;
    pixel[0] = clamp((luma + 91881 * cr) >> 16);
    pixel[1] = clamp((luma - 22554 * cb - 46802 * cr) >> 16);
    pixel[2] = clamp((luma + 116130 * cb) >> 16);
}

/* Row `y` with `samples` a pixel. */
static void make_row(const struct planes *planes, uint32_t y, size_t samples, uint8_t *row)
{
    uint32_t width = planes->plane[0]->w;
    uint32_t height = planes->plane[0]->h;
    bool grey = planes->colours == COLOURS_GREY;
    for (size_t i = 0; i < planes->n; i++) {
        size_t place = grey && i > 0 ? ICA_PIXELS_RGB : i;
        read_plane(planes->plane[i], y, width, height, row + place, samples);
    }
    for (uint32_t x = 0; x < width && planes->colours != COLOURS_RGB; x++, row += samples) {
        if (grey) {
            row[1] = row[2] = row[0];
        } else if (planes->colours == COLOURS_YCC) {
            convert_ycc(row);
        }
    }
}

enum ica_status ica_jpeg2000_put_rows(const opj_image_t *image, struct ica_raster_sink *sink,
                                      struct ica_error *err)
{
    struct planes planes = choose_planes(image);
    for (size_t i = 0; i < planes.n; i++) {
        if (!planes.plane[i]->data) {
            return ica_error_set(err, ICA_ECORRUPT, "The JPEG 2000 picture lacks a plane.");
        }
    }
    uint32_t width = planes.plane[0]->w;
    uint32_t height = planes.plane[0]->h;
    ica_raster_sink_profile(sink, image->icc_profile_buf, image->icc_profile_len);
    enum ica_status status =
        planes.colours == COLOURS_INKS
            ? ica_raster_sink_begin(sink, width, height, ICA_PIXELS_CMYK, err)
            : ica_raster_sink_begin_rgba(sink, width, height, planes.transparent, err);
    size_t samples = planes.transparent || planes.colours == COLOURS_INKS ? 4 : ICA_PIXELS_RGB;
    uint8_t *row = ica_array_new(width, samples);
    if (!row && !status) {
        status = ica_error_nomem(err, "a row of pixels");
    }
    bool premultiplied = planes.transparent && planes.plane[planes.n - 1]->alpha == 2;
    for (uint32_t y = 0; y < height && !status; y++) {
        make_row(&planes, y, samples, row);
        if (planes.transparent) {
            ica_raster_sink_rgba_row(sink, row, premultiplied);
        } else {
            ica_raster_sink_row(sink, row);
        }
    }
    free(row);
    return status;
}
