/* SPDX-License-Identifier: Apache-2.0 */
/* Decodes with plain libjpeg-turbo, as the reference for the JPEG codec's shortcuts. */
#ifndef ICA_TESTS_SUPPORT_TEST_JPEG_H
#define ICA_TESTS_SUPPORT_TEST_JPEG_H

#include <setjmp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jpeglib.h>

#include "adapters/codecs/jpeg/small_scale.h"

struct test_jpeg {
    struct jpeg_decompress_struct jpeg;
    struct jpeg_error_mgr errors;
    jmp_buf escape;
    bool took_shortcut; /* ica_jpeg_decode_small() accepts the file */
    bool is_equal;
};

static inline void test_jpeg_fail(j_common_ptr jpeg)
{
    longjmp(((struct test_jpeg *)jpeg)->escape, 1);
}

static inline void test_jpeg_ignore(j_common_ptr jpeg)
{
    (void)jpeg;
}

static inline bool test_jpeg_rows_equal(struct jpeg_decompress_struct *jpeg,
                                        const struct ica_pixels *pixels)
{
    jpeg->out_color_space = JCS_RGB;
    jpeg->scale_num = 1;
    jpeg->scale_denom = DCTSIZE;
    (void)jpeg_start_decompress(jpeg);
    bool is_equal = pixels->width == jpeg->output_width && pixels->height == jpeg->output_height;
    JSAMPARRAY row =
        jpeg->mem->alloc_sarray((j_common_ptr)jpeg, JPOOL_IMAGE, jpeg->output_width * 3, 1);
    for (uint32_t y = 0; y < pixels->height && is_equal; y++) {
        (void)jpeg_read_scanlines(jpeg, row, 1);
        is_equal = memcmp(*row, ica_pixels_row(pixels, y), ica_pixels_row_bytes(pixels)) == 0;
    }
    return is_equal;
}

/* Compare `pixels` with the library's at 1/8 scale. An error of the library counts as unequal. */
static inline void test_jpeg_compare(struct test_jpeg *test, const uint8_t *bytes, size_t size,
                                     const struct ica_pixels *pixels)
{
    *test = (struct test_jpeg){0};
    test->jpeg.err = jpeg_std_error(&test->errors);
    test->errors.error_exit = test_jpeg_fail;
    test->errors.output_message = test_jpeg_ignore;
    if (!setjmp(test->escape)) {
        jpeg_create_decompress(&test->jpeg);
        jpeg_mem_src(&test->jpeg, bytes, size);
        (void)jpeg_read_header(&test->jpeg, TRUE);
        struct ica_raster_sink sink;
        ica_raster_sink_init(&sink, UINT32_MAX);
        test->took_shortcut = ica_jpeg_decode_small(&test->jpeg, 1, &sink);
        ica_raster_sink_clear(&sink);
        test->is_equal = test_jpeg_rows_equal(&test->jpeg, pixels);
    }
    jpeg_destroy_decompress(&test->jpeg);
}

#endif
