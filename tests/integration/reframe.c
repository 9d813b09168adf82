// SPDX-License-Identifier: Apache-2.0
// Makes a new photo from a JPEG file, for camera_roll.py: the tests' Python has no imaging library.
//
// usage: reframe WIDTH HEIGHT ZOOM DEGREES SHIFT CHANNEL_SHIFT BLUR GAIN SHARP_ROW < IN > OUT.jpg
// A quarter of the rows, from SHARP_ROW on, escape the blur unless that is negative. IN may also be
// the letter G followed by WIDTH x HEIGHT grey pixels.

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jpeglib.h>

enum { WIDTH = 1, HEIGHT, ZOOM, DEGREES, SHIFT, CHANNEL_SHIFT, BLUR, GAIN, SHARP_ROW, ARGUMENTS };

struct picture {
    long width, height;
    unsigned char *rgb;
};

static struct picture new_picture(long width, long height)
{
    struct picture picture = {width, height, calloc((size_t)(width * height), 3)};
    if (picture.rgb == NULL) {
        abort();
    }
    return picture;
}

// A coordinate outside the picture is mirrored back into it.
static long mirror(long at, long size)
{
    if (at < 0 || at >= size) { // division is slow on older processors
        at = labs(at) % (2 * size - 2);
    }
    return at < size ? at : 2 * size - 2 - at;
}

static unsigned char *pixel(struct picture picture, long x, long y)
{
    return picture.rgb + 3 * (mirror(y, picture.height) * picture.width + mirror(x, picture.width));
}

static struct picture read_jpeg(void)
{
    struct jpeg_error_mgr errors;
    struct jpeg_decompress_struct jpeg = {.err = jpeg_std_error(&errors)};
    jpeg_create_decompress(&jpeg);
    jpeg_stdio_src(&jpeg, stdin);
    jpeg_read_header(&jpeg, TRUE);
    jpeg.out_color_space = JCS_RGB;
    jpeg_start_decompress(&jpeg);
    struct picture picture = new_picture(jpeg.output_width, jpeg.output_height);
    for (long y = 0; y < picture.height; y++) {
        jpeg_read_scanlines(&jpeg, (JSAMPROW[]){pixel(picture, 0, y)}, 1);
    }
    jpeg_destroy_decompress(&jpeg);
    return picture;
}

static struct picture read_grey(long width, long height)
{
    struct picture picture = new_picture(width, height);
    (void)getchar();
    for (long at = 0; at < width * height; at++) {
        memset(picture.rgb + 3 * at, getchar(), 3);
    }
    return picture;
}

static void write_jpeg(struct picture picture)
{
    struct jpeg_error_mgr errors;
    struct jpeg_compress_struct jpeg = {.err = jpeg_std_error(&errors)};
    jpeg_create_compress(&jpeg);
    jpeg_stdio_dest(&jpeg, stdout);
    jpeg.image_width = (JDIMENSION)picture.width;
    jpeg.image_height = (JDIMENSION)picture.height;
    jpeg.input_components = 3;
    jpeg.in_color_space = JCS_RGB;
    jpeg_set_defaults(&jpeg);
    jpeg_set_quality(&jpeg, 88, TRUE);
    jpeg_start_compress(&jpeg, TRUE);
    for (long y = 0; y < picture.height; y++) {
        jpeg_write_scanlines(&jpeg, (JSAMPROW[]){pixel(picture, 0, y)}, 1);
    }
    jpeg_finish_compress(&jpeg);
    jpeg_destroy_compress(&jpeg);
}

// Nearest-neighbour sampling, which keeps edges sharp.
static struct picture reframe(struct picture source, const double *setting)
{
    struct picture result = new_picture((long)setting[WIDTH], (long)setting[HEIGHT]);
    double angle = setting[DEGREES] * acos(-1) / 180;
    double cosine = cos(angle) / setting[ZOOM];
    double sine = sin(angle) / setting[ZOOM];
    for (long y = 0; y < result.height; y++) {
        for (long x = 0; x < result.width; x++) {
            double u = (double)x - setting[WIDTH] / 2 + setting[SHIFT];
            double v = (double)y - setting[HEIGHT] / 2;
            const unsigned char *from =
                pixel(source, source.width / 2 + lround(cosine * u - sine * v),
                      source.height / 2 + lround(sine * u + cosine * v));
            unsigned char *to = pixel(result, x, y);
            for (long c = 0; c < 3; c++) {
                to[c] =
                    (unsigned char)(from[(c + (long)setting[CHANNEL_SHIFT]) % 3] * setting[GAIN]);
            }
        }
    }
    return result;
}

// One pass of a box blur along (dx, dy). Frees `source`.
static struct picture blur(struct picture source, long radius, long dx, long dy)
{
    struct picture result = new_picture(source.width, source.height);
    long n_lines = dx ? source.height : source.width;
    long length = dx ? source.width : source.height;
    for (long line = 0; line < n_lines; line++) {
        long sums[3] = {0};
        for (long at = -2 * radius; at < length; at++) { // the window slides in from outside
            long x = dx * at + dy * line;
            long y = dy * at + dx * line;
            const unsigned char *first = pixel(source, x - dx * radius, y - dy * radius);
            const unsigned char *last = pixel(source, x + dx * radius, y + dy * radius);
            for (long c = 0; c < 3; c++) {
                sums[c] += last[c];
                if (at >= 0) {
                    pixel(result, x, y)[c] =
                        (unsigned char)((int)(sums[c] + radius) / (int)(2 * radius + 1));
                    sums[c] -= first[c];
                }
            }
        }
    }
    free(source.rgb);
    return result;
}

int main(int argc, char **argv)
{
    if (argc != ARGUMENTS) {
        return EXIT_FAILURE;
    }
    double setting[ARGUMENTS] = {0};
    for (int i = 1; i < argc; i++) {
        setting[i] = strtod(argv[i], NULL);
    }
    struct picture source = ungetc(getchar(), stdin) == 'G'
                                ? read_grey((long)setting[WIDTH], (long)setting[HEIGHT])
                                : read_jpeg();
    struct picture result = reframe(source, setting);
    for (long pass = 0; setting[BLUR] > 0 && pass < 4; pass++) {
        result = blur(result, (long)setting[BLUR], pass % 2, 1 - pass % 2);
    }
    if (setting[SHARP_ROW] >= 0) {
        struct picture sharp = reframe(source, setting);
        long top = (long)setting[SHARP_ROW];
        memcpy(pixel(result, 0, top), pixel(sharp, 0, top),
               (size_t)(result.height / 4 * result.width * 3));
        free(sharp.rgb);
    }
    write_jpeg(result);
    free(source.rgb);
    free(result.rgb);
    return EXIT_SUCCESS;
}
