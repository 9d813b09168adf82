/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/image/miniature.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"

#define COLOURS ICA_MINIATURE_COLOURS

uint32_t ica_miniature_side(uint32_t width, uint32_t height, uint32_t pixels)
{
    double longer = width > height ? width : height;
    double shorter = width > height ? height : width;
    double side = ceil(sqrt(pixels * longer / shorter));
    return (uint32_t)(side < longer ? side : longer);
}

static int keep_within(int place, int side)
{
    return place < 0 ? 0 : place < side ? place : side - 1;
}

static int halve(int side)
{
    return (side + 1) / 2;
}

/* (77 R + 150 G + 29 B) / 256: Rec. 601. */
static int brightness(const uint8_t *rgb)
{
    return (77 * rgb[0] + 150 * rgb[1] + 29 * rgb[2]) >> 8;
}

static void measure_colours(struct ica_miniature *miniature, const struct ica_pixels *pixels)
{
    int32_t sums[2][COLOURS][COLOURS] = {0};
    int32_t counts[COLOURS][COLOURS] = {0};
    for (uint32_t y = 0; y < pixels->height; y++) {
        const uint8_t *rgb = ica_pixels_row(pixels, y);
        uint32_t row = y * COLOURS / pixels->height;
        uint32_t column = 0; /* x * COLOURS / width, without a slow division per pixel */
        for (uint32_t x = 0; x < pixels->width; x++, rgb += 3) {
            while (x * COLOURS >= (column + 1) * pixels->width) {
                column++;
            }
            int grey = brightness(rgb);
            sums[0][row][column] += (rgb[2] - grey) / 2;
            sums[1][row][column] += (rgb[0] - grey) / 2;
            counts[row][column]++;
        }
    }
    for (int i = 0; i < 2 * COLOURS * COLOURS; i++) {
        int32_t count = (&counts[0][0])[i % (COLOURS * COLOURS)];
        (&miniature->colours[0][0][0])[i] = (int8_t)(count ? (&sums[0][0][0])[i] / count : 0);
    }
}

/* Halve a pyramid level with the separable filter 1 3 3 1. A plain 2 x 2 mean would alias lines of
 * text into broad stripes. */
static void shrink(const struct ica_miniature_level *from, uint8_t *to)
{
    static const int weights[] = {1, 3, 3, 1};
    for (int y = -1; y < from->height - 1; y += 2) {
        for (int x = -1; x < from->width - 1; x += 2) {
            int sum = 32;
            for (int i = 0; i < 4; i++) {
                const uint8_t *row = from->samples + keep_within(y + i, from->height) * from->width;
                int across = 0;
                for (int k = 0; k < 4; k++) {
                    across += weights[k] * row[keep_within(x + k, from->width)];
                }
                sum += weights[i] * across;
            }
            *to++ = (uint8_t)(sum / 64);
        }
    }
}

size_t ica_miniature_size(const struct ica_miniature *miniature)
{
    size_t n = 0;
    for (int level = 0, w = miniature->width, h = miniature->height; level < ICA_MINIATURE_LEVELS;
         level++) {
        n += (size_t)w * (size_t)h;
        w = halve(w);
        h = halve(h);
    }
    return n;
}

enum ica_status ica_miniature_make(struct ica_miniature *miniature, const struct ica_pixels *pixels,
                                   struct ica_error *err)
{
    int width = (int)pixels->width;
    int height = (int)pixels->height;
    *miniature = (struct ica_miniature){.width = (uint16_t)width, .height = (uint16_t)height};
    miniature->samples = ica_array_new(ica_miniature_size(miniature), 1);
    uint8_t *to = miniature->samples;
    if (!to) {
        return ica_error_nomem(err, "a thumbnail");
    }
    for (size_t i = 0; i < (size_t)width * (size_t)height; i++) {
        *to++ = (uint8_t)brightness(pixels->samples + 3 * i);
    }
    for (unsigned level = 1; level < ICA_MINIATURE_LEVELS; level++) {
        struct ica_miniature_level finer = ica_miniature_level(miniature, level - 1);
        shrink(&finer, to);
        to += halve(finer.width) * halve(finer.height);
    }
    measure_colours(miniature, pixels);
    return ICA_OK;
}

struct ica_miniature_level ica_miniature_level(const struct ica_miniature *miniature,
                                               unsigned level)
{
    struct ica_miniature_level found = {
        .samples = miniature->samples,
        .width = miniature->width,
        .height = miniature->height,
        .span_x = (double)miniature->width / (1 << level),
        .span_y = (double)miniature->height / (1 << level),
    };
    for (; level > 0; level--) {
        found.samples += found.width * found.height;
        found.width = halve(found.width);
        found.height = halve(found.height);
    }
    found.step_x = 1 / found.span_x;
    found.step_y = 1 / found.span_y;
    return found;
}

bool ica_miniature_load(const struct ica_miniature *miniature, struct ica_miniature *out)
{
    size_t size = ica_miniature_size(miniature);
    const struct ica_miniature_source *shelf = miniature->shelf;
    *out = *miniature;
    out->shelf = NULL;
    out->samples = miniature->samples || shelf ? malloc(size) : NULL;
    if (!out->samples) {
        return false;
    }
    if (!shelf) {
        memcpy(out->samples, miniature->samples, size);
    } else if (!shelf->read(shelf, miniature->place, out->samples, size)) {
        ica_miniature_clear(out);
        return false;
    }
    return true;
}

void ica_miniature_clear(struct ica_miniature *miniature)
{
    free(miniature->samples);
    *miniature = (struct ica_miniature){0};
}
