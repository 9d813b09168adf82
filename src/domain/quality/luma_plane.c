/* SPDX-License-Identifier: Apache-2.0 */
/* Computes a picture's luma and its Laplacian pyramid, as integers so that every processor gives
 * the same quality scores. */
#include "domain/quality/luma_plane.h"

#include <string.h>

#include "base/memory.h"
#include "base/vector_units.h"

static struct ica_luma_plane new_plane(size_t width, size_t height, struct ica_scratch *scratch)
{
    return (struct ica_luma_plane){ica_scratch_array(scratch, width * height, sizeof(int16_t)),
                                   width, height};
}

void ica_pixel_rgb(const uint8_t *pixel, enum ica_pixel_layout layout, int rgb[3])
{
    for (size_t i = 0; i < 3; i++) {
        rgb[i] = layout == ICA_PIXELS_CMYK ? (255 - pixel[i]) * (255 - pixel[3]) / 255 : pixel[i];
    }
}

EVERY_VECTOR_UNIT
static void read_row(const struct ica_pixels *picture, size_t y, int16_t *restrict out)
{
    const uint8_t *pixel = ica_pixels_row(picture, (uint32_t)y);
    size_t width = picture->width;
    if (picture->layout == ICA_PIXELS_RGB) {
        for (size_t x = 0; x < width; x++, pixel += ICA_PIXELS_RGB) {
            out[x] = (int16_t)ica_luma(pixel[0], pixel[1], pixel[2]);
        }
        return;
    }
    for (size_t x = 0; x < width; x++, pixel += picture->layout) {
        int rgb[3];
        ica_pixel_rgb(pixel, picture->layout, rgb);
        out[x] = (int16_t)ica_luma(rgb[0], rgb[1], rgb[2]);
    }
}

/* ---- Shrinking ----
 * Along an axis, `n_from` pixels become `n_to`. Lengths count in units of which a source pixel has
 * `n_to` and a target pixel `n_from`, so all overlaps are whole numbers. */

/* `sums` have weights that add up to `weight`. */
static void shrink_row(const int32_t sums[], size_t n_from, size_t weight, int16_t out[],
                       size_t n_to)
{
    double scale = 1 / ((double)n_from * (double)weight);
    int64_t sum = 0;
    size_t remaining = n_from;
    for (size_t x = 0; x < n_from; x++) {
        size_t share = ica_size_min(remaining, n_to);
        sum += sums[x] * (int64_t)share;
        remaining -= share;
        if (remaining == 0) {
            *out++ = (int16_t)((double)sum * scale + 0.5);
            sum = sums[x] * (int64_t)(n_to - share);
            remaining = n_from - (n_to - share);
        }
    }
}

static void add_row(int32_t *restrict sums, const int16_t *restrict row, size_t n, size_t weight)
{
    for (size_t x = 0; x < n; x++) {
        sums[x] += row[x] * (int32_t)weight;
    }
}

static void shrink(const struct ica_pixels *picture, const struct ica_luma_plane *plane,
                   struct ica_scratch *scratch)
{
    int16_t *row = ica_scratch_array(scratch, picture->width, sizeof *row);
    int32_t *sums = ica_scratch_array(scratch, picture->width, sizeof *sums);
    int16_t *out = plane->values;
    size_t remaining = picture->height;
    for (size_t y = 0; y < picture->height && !scratch->failed; y++) {
        size_t share = ica_size_min(remaining, plane->height);
        read_row(picture, y, row);
        add_row(sums, row, picture->width, share);
        remaining -= share;
        if (remaining == 0) {
            shrink_row(sums, picture->width, picture->height, out, plane->width);
            out += plane->width;
            memset(sums, 0, picture->width * sizeof *sums);
            add_row(sums, row, picture->width, plane->height - share);
            remaining = picture->height - (plane->height - share);
        }
    }
}

struct ica_luma_plane ica_luma_plane_of(const struct ica_pixels *picture, uint32_t max_short_side,
                                        struct ica_scratch *scratch)
{
    size_t shorter = ica_size_min(picture->width, picture->height);
    size_t side = ica_size_min(shorter, max_short_side);
    struct ica_luma_plane plane =
        new_plane(picture->width * side / shorter, picture->height * side / shorter, scratch);
    if (side < shorter) {
        shrink(picture, &plane, scratch);
        return plane;
    }
    for (size_t y = 0; y < plane.height && plane.values; y++) {
        read_row(picture, y, plane.values + y * plane.width);
    }
    return plane;
}

/* ---- The pyramid ---- */

/* Row `y` under the binomial filter 1 2 1, in both directions; edges are repeated. `columns` has
 * room for the width and two more. */
static void smooth_row(const struct ica_luma_plane *plane, size_t y, int16_t *restrict columns,
                       int16_t *restrict out)
{
    size_t width = plane->width;
    const int16_t *row = plane->values + y * width;
    const int16_t *above = y > 0 ? row - width : row;
    const int16_t *below = y + 1 < plane->height ? row + width : row;
    for (size_t x = 0; x < width; x++) {
        columns[x + 1] = (int16_t)(above[x] + 2 * row[x] + below[x]);
    }
    columns[0] = columns[1];
    columns[width + 1] = columns[width];
    for (size_t x = 0; x < width; x++) {
        out[x] = (int16_t)((columns[x] + 2 * columns[x + 1] + columns[x + 2] + 8) >> 4);
    }
}

static void halve(const struct ica_luma_plane *from, const struct ica_luma_plane *to)
{
    for (size_t y = 0; y < to->height; y++) {
        const int16_t *upper = from->values + 2 * y * from->width;
        const int16_t *lower = 2 * y + 1 < from->height ? upper + from->width : upper;
        int16_t *out = to->values + y * to->width;
        size_t n_pairs = from->width / 2;
        for (size_t x = 0; x < n_pairs; x++) {
            out[x] =
                (int16_t)((upper[2 * x] + upper[2 * x + 1] + lower[2 * x] + lower[2 * x + 1] + 2) >>
                          2);
        }
        if (n_pairs < to->width) {
            out[n_pairs] = (int16_t)((upper[2 * n_pairs] + lower[2 * n_pairs] + 1) >> 1);
        }
    }
}

struct ica_luma_plane ica_luma_plane_split(struct ica_luma_plane *plane,
                                           struct ica_scratch *scratch)
{
    int16_t *columns = ica_scratch_array(scratch, plane->width + 2, sizeof *columns);
    struct ica_luma_plane smooth = new_plane(plane->width, plane->height, scratch);
    struct ica_luma_plane half =
        new_plane((plane->width + 1) / 2, (plane->height + 1) / 2, scratch);
    if (scratch->failed) {
        return half;
    }
    for (size_t y = 0; y < plane->height; y++) {
        smooth_row(plane, y, columns, smooth.values + y * plane->width);
    }
    size_t n = plane->width * plane->height;
    for (size_t i = 0; i < n; i++) {
        plane->values[i] = (int16_t)(plane->values[i] - smooth.values[i]);
    }
    halve(&smooth, &half);
    return half;
}
