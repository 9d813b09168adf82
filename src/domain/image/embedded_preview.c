/* SPDX-License-Identifier: Apache-2.0 */
/* Checks whether the preview that a camera embeds in a file can stand in for the main image, by
 * comparing it with a decoded part of that image. */
#include "domain/image/embedded_preview.h"

#include <math.h>
#include <string.h>

#include "domain/image/pixels.h"

#define MIN_SHRINK 2    /* a preview's side must be this many times shorter */
#define MAX_SKEW   0.01 /* tolerance of the aspect ratio: encoders round the sides */

/* Blocks of the preview are compared by their mean colour, which depends little on how the preview
 * was scaled and compressed. */
#define MIN_BLOCK_SIDE 6
#define BLOCKS_ACROSS  80 /* blocks along a large preview's longer side */
#define MIN_BLOCKS     4
#define MAX_MEAN_GAP   4.0 /* mean colour difference, in 8-bit levels */
#define BLOCK_NOISE    8.0 /* allowed on top for one block; it averages out over many */

/* The thumbnails of iPhones lie up to a pixel off, so 3 x 3 positions are tried. */
#define SHIFTS ((size_t)3)

#define FIRST_TRANSPOSED 5 /* EXIF orientations from here on swap the axes */

bool ica_is_slow_to_decode(const struct ica_image_info *image)
{
    const char *format = image->format;
    return format && (strcmp(format, "heic") == 0 || strcmp(format, "avif") == 0);
}

bool ica_preview_fits(uint32_t width, uint32_t height, const struct ica_image_info *image,
                      uint32_t min_short_side)
{
    double skew = fabs((double)width * image->height / ((double)height * image->width) - 1);
    return width >= min_short_side && height >= min_short_side &&
           width <= image->width / MIN_SHRINK && skew < MAX_SKEW;
}

/* One axis of the stored image, and how the preview and the part lie along it. */
struct axis {
    uint64_t image_length;
    uint64_t preview_length;
    uint64_t part_begin;
    uint64_t part_length;
    uint64_t block;   /* in pixels of the preview */
    bool is_reversed; /* the axis runs backwards in the preview */
};

struct span {
    size_t begin;
    size_t end;
};

/* Locate the part's block `i` in the preview and in the part; false if there is no such block. */
static bool find_block(const struct axis *axis, uint64_t i, struct span *in_preview,
                       struct span *in_part)
{
    uint64_t first =
        (axis->part_begin * axis->preview_length + axis->image_length - 1) / axis->image_length;
    uint64_t begin = first + i * axis->block;
    uint64_t end = begin + axis->block;
    *in_part = (struct span){begin * axis->image_length / axis->preview_length - axis->part_begin,
                             end * axis->image_length / axis->preview_length - axis->part_begin};
    *in_preview = axis->is_reversed
                      ? (struct span){axis->preview_length - end, axis->preview_length - begin}
                      : (struct span){begin, end};
    return end <= axis->preview_length && in_part->end <= axis->part_length &&
           in_part->begin < in_part->end;
}

static void find_mean(const struct ica_pixels *pixels, struct span columns, struct span rows,
                      double mean[ICA_PIXELS_RGB])
{
    uint64_t sums[ICA_PIXELS_RGB] = {0};
    for (size_t y = rows.begin; y < rows.end; y++) {
        const uint8_t *row = ica_pixels_row(pixels, (uint32_t)y);
        for (size_t x = columns.begin; x < columns.end; x++) {
            sums[0] += row[x * ICA_PIXELS_RGB];
            sums[1] += row[x * ICA_PIXELS_RGB + 1];
            sums[2] += row[x * ICA_PIXELS_RGB + 2];
        }
    }
    for (size_t c = 0; c < ICA_PIXELS_RGB; c++) {
        mean[c] =
            (double)sums[c] / (double)((columns.end - columns.begin) * (rows.end - rows.begin));
    }
}

/* Moved by `shift` - 1 pixels, if it stays within `length`. */
static struct span shifted(struct span span, size_t shift, size_t length)
{
    bool fits = span.begin + shift > 0 && span.end + shift - 1 <= length;
    return fits ? (struct span){span.begin + shift - 1, span.end + shift - 1} : span;
}

/* Add how far a block of the preview is from the colour `real`, for each position. */
static void add_gaps(const struct ica_pixels *preview, struct span columns, struct span rows,
                     const double real[ICA_PIXELS_RGB], double gaps[SHIFTS * SHIFTS])
{
    for (size_t i = 0; i < SHIFTS * SHIFTS; i++) {
        double shown[ICA_PIXELS_RGB];
        find_mean(preview, shifted(columns, i % SHIFTS, preview->width),
                  shifted(rows, i / SHIFTS, preview->height), shown);
        for (size_t c = 0; c < ICA_PIXELS_RGB; c++) {
            gaps[i] += fabs(shown[c] - real[c]) / (double)ICA_PIXELS_RGB;
        }
    }
}

bool ica_preview_shows(const struct ica_pixels *preview, const struct ica_image_part *part)
{
    bool is_transposed = part->orientation >= FIRST_TRANSPOSED;
    uint64_t block =
        (uint64_t)fmax(MIN_BLOCK_SIDE, fmax(preview->width, preview->height) / BLOCKS_ACROSS);
    const struct axis across = {part->image_width,
                                is_transposed ? preview->height : preview->width,
                                part->left,
                                part->pixels->width,
                                block,
                                ica_orientation_reverses_columns(part->orientation)};
    const struct axis down = {part->image_height,
                              is_transposed ? preview->width : preview->height,
                              part->top,
                              part->pixels->height,
                              block,
                              ica_orientation_reverses_rows(part->orientation)};
    struct span columns;
    struct span rows;
    struct span part_columns;
    struct span part_rows;
    double gaps[SHIFTS * SHIFTS] = {0};
    size_t n = 0;
    for (uint64_t y = 0; find_block(&down, y, &rows, &part_rows); y++) {
        for (uint64_t x = 0; find_block(&across, x, &columns, &part_columns); x++) {
            double real[ICA_PIXELS_RGB];
            find_mean(part->pixels, part_columns, part_rows, real);
            add_gaps(preview, is_transposed ? rows : columns, is_transposed ? columns : rows, real,
                     gaps);
            n++;
        }
    }
    double least = INFINITY;
    for (size_t i = 0; i < SHIFTS * SHIFTS; i++) {
        least = fmin(least, gaps[i]);
    }
    return n >= MIN_BLOCKS && least <= MAX_MEAN_GAP * (double)n + BLOCK_NOISE * sqrt((double)n);
}
