/* SPDX-License-Identifier: Apache-2.0 */
/* The JPEG codec's ways of decoding less: small scales and fewer scans. */
#include "support/cmocka_all.h"

#include <math.h>

#include "adapters/codecs/jpeg/jpeg_codec.h"
#include "adapters/codecs/jpeg/jpeg_reader.h"
#include "base/memory.h"
#include "support/test_jpeg.h"
#include "support/test_random.h"
#include "support/test_rounds.h"

#define MAX_WIDTH 2400

#define LARGE_THUMBNAIL 0x010002
#define STEREO_VIEW     0x020002
#define GAIN_MAP        0x050000

struct recipe {
    uint32_t width;
    uint32_t height;
    int across; /* luma's sampling factors; 0: grey */
    int down;
    int quality;
    unsigned restart_interval;
    unsigned noise;
    bool is_optimised;
    bool is_progressive;
};

struct file {
    uint8_t *bytes;
    unsigned long size;
};

static void write_rows(struct jpeg_compress_struct *jpeg, const struct recipe *recipe)
{
    struct test_random random = {recipe->width};
    uint8_t samples[MAX_WIDTH * 3];
    uint8_t *row = samples;
    for (size_t y = 0; y < recipe->height; y++) {
        for (size_t i = 0; i < (size_t)recipe->width * 3; i++) {
            size_t level = i % 3 ? i * 60 / recipe->width : y * 200 / recipe->height;
            level += recipe->noise ? test_random_below(&random, recipe->noise) : 0;
            row[i] = (uint8_t)level;
        }
        (void)jpeg_write_scanlines(jpeg, &row, 1);
    }
}

static struct file encode(struct recipe recipe)
{
    struct file file = {0};
    struct jpeg_compress_struct jpeg;
    struct jpeg_error_mgr errors;
    jpeg.err = jpeg_std_error(&errors);
    jpeg_create_compress(&jpeg);
    jpeg_mem_dest(&jpeg, &file.bytes, &file.size);
    jpeg.image_width = recipe.width;
    jpeg.image_height = recipe.height;
    jpeg.input_components = 3;
    jpeg.in_color_space = JCS_RGB;
    jpeg_set_defaults(&jpeg);
    jpeg_set_colorspace(&jpeg, recipe.across ? JCS_YCbCr : JCS_GRAYSCALE);
    jpeg_set_quality(&jpeg, recipe.quality, TRUE);
    jpeg.comp_info[0].h_samp_factor = recipe.across ? recipe.across : 1;
    jpeg.comp_info[0].v_samp_factor = recipe.across ? recipe.down : 1;
    jpeg.restart_interval = recipe.restart_interval;
    jpeg.optimize_coding = recipe.is_optimised;
    if (recipe.is_progressive) {
        jpeg_simple_progression(&jpeg);
    }
    jpeg_start_compress(&jpeg, TRUE);
    write_rows(&jpeg, &recipe);
    jpeg_finish_compress(&jpeg);
    jpeg_destroy_compress(&jpeg);
    return file;
}

static struct recipe random_recipe(struct test_random *random)
{
    static const int qualities[] = {5, 50, 88, 96, 100};
    static const unsigned noises[] = {0, 8, 40, 256};
    struct recipe recipe = {0};
    recipe.width = 1 + (uint32_t)test_random_below(random, 260);
    recipe.height = 1 + (uint32_t)test_random_below(random, 140);
    recipe.across = (int)test_random_below(random, 3);
    recipe.down = 1 + (int)test_random_below(random, 2);
    recipe.quality = qualities[test_random_below(random, 5)];
    recipe.restart_interval = (unsigned)test_random_below(random, 2);
    recipe.restart_interval *= 1 + (unsigned)test_random_below(random, 40);
    recipe.noise = noises[test_random_below(random, 4)];
    recipe.is_optimised = test_random_below(random, 2);
    return recipe;
}

struct outcome {
    bool is_whole; /* decoded, and not marked as incomplete */
    bool took_shortcut;
    bool is_equal;
};

static struct outcome decode_eighth(struct file file)
{
    struct ica_raster_sink sink;
    struct test_jpeg test;
    ica_raster_sink_init(&sink, UINT32_MAX);
    enum ica_status status =
        ica_jpeg_read_pixels(file.bytes, file.size, (struct ica_jpeg_extent){0}, &sink, NULL);
    bool is_whole = !status && !sink.incomplete;
    test_jpeg_compare(&test, file.bytes, file.size, &sink.raster);
    ica_raster_sink_clear(&sink);
    return (struct outcome){is_whole, test.took_shortcut, test.is_equal};
}

static void test_eighth_scale_equals_the_library(void **state)
{
    (void)state;
    struct test_random random = {1};
    for (size_t i = 0; i < test_rounds(400); i++) {
        struct recipe recipe = random_recipe(&random);
        recipe.is_progressive = i % 4 == 0;
        struct file file = encode(recipe);
        struct outcome outcome = decode_eighth(file);
        assert_true(outcome.is_whole && outcome.is_equal);
        assert_int_equal(outcome.took_shortcut, !recipe.is_progressive);
        free(file.bytes);
    }
}

static void test_unusual_sampling_is_left_to_the_library(void **state)
{
    (void)state;
    struct file file =
        encode((struct recipe){.width = 99, .height = 50, .across = 4, .down = 1, .quality = 90});
    struct outcome outcome = decode_eighth(file);
    assert_true(outcome.is_whole && outcome.is_equal && !outcome.took_shortcut);
    free(file.bytes);
}

static void test_damaged_files_equal_the_library(void **state)
{
    (void)state;
    struct test_random random = {2};
    size_t n_shortcuts = 0;
    size_t n_rounds = test_rounds(1000);
    for (size_t i = 0; i < n_rounds; i++) {
        struct file file = encode(random_recipe(&random));
        size_t after_frame_header = 180;
        size_t at = test_random_below(&random, file.size);
        file.bytes[at > after_frame_header ? at : file.size - 3] ^= (uint8_t)(1U << i % 8);
        struct outcome outcome = decode_eighth(file);
        assert_true(outcome.is_equal || !outcome.is_whole);
        n_shortcuts += outcome.took_shortcut;
        free(file.bytes);
    }
    assert_in_range(n_shortcuts, 1, n_rounds - 1);
}

/* A sample at 1/4 scale, from the 2 x 2 lowest frequencies that the library has decoded. */
static double lowest_sample(struct jpeg_decompress_struct *jpeg, jvirt_barray_ptr planes[],
                            int plane, uint32_t x, uint32_t y)
{
    const double half_wave = 0.9061; /* the first basis function's mean over half a block */
    const jpeg_component_info *component = &jpeg->comp_info[plane];
    x /= (uint32_t)(jpeg->max_h_samp_factor / component->h_samp_factor);
    y /= (uint32_t)(jpeg->max_v_samp_factor / component->v_samp_factor);
    const JCOEF *block =
        jpeg->mem->access_virt_barray((j_common_ptr)jpeg, planes[plane], y / 2, 1, FALSE)[0][x / 2];
    const UINT16 *steps = component->quant_table->quantval;
    double across = x % 2 ? -half_wave : half_wave;
    double down = y % 2 ? -half_wave : half_wave;
    double sum = block[0] * steps[0] + across * block[1] * steps[1] +
                 down * (block[8] * steps[8] + across * block[9] * steps[9]);
    return fmin(fmax(sum / 8, -128), 127);
}

static void assert_lowest_frequencies(struct file file, const struct ica_pixels *pixels)
{
    struct jpeg_decompress_struct jpeg;
    struct jpeg_error_mgr errors;
    jpeg.err = jpeg_std_error(&errors);
    jpeg_create_decompress(&jpeg);
    jpeg_mem_src(&jpeg, file.bytes, file.size);
    (void)jpeg_read_header(&jpeg, TRUE);
    jvirt_barray_ptr *planes = jpeg_read_coefficients(&jpeg);
    assert_int_equal(pixels->width, (jpeg.image_width + 3) / 4);
    assert_int_equal(pixels->height, (jpeg.image_height + 3) / 4);
    for (uint32_t y = 0; y < pixels->height; y++) {
        for (uint32_t x = 0; x < pixels->width; x++) {
            double ycc[3] = {0};
            for (int plane = 0; plane < jpeg.num_components; plane++) {
                ycc[plane] = lowest_sample(&jpeg, planes, plane, x, y);
            }
            const double colour[3] = {1.402 * ycc[2], -0.344 * ycc[1] - 0.714 * ycc[2],
                                      1.772 * ycc[1]};
            for (size_t c = 0; c < 3; c++) {
                double expected = fmin(fmax(128 + ycc[0] + colour[c], 0), 255);
                assert_true(fabs(ica_pixels_row(pixels, y)[(size_t)3 * x + c] - expected) < 2);
            }
        }
    }
    jpeg_destroy_decompress(&jpeg);
}

static void test_a_preview_at_quarter_scale_has_the_lowest_frequencies(void **state)
{
    (void)state;
    struct test_random random = {3};
    for (size_t i = 0; i < test_rounds(200); i++) {
        struct recipe recipe = random_recipe(&random);
        uint32_t shorter = recipe.width < recipe.height ? recipe.width : recipe.height;
        if (shorter < 8) { /* too small to ask for 1/4 */
            continue;
        }
        struct file file = encode(recipe);
        struct ica_raster_sink sink;
        ica_raster_sink_init(&sink, UINT32_MAX);
        const struct ica_jpeg_extent extent = {.short_side = shorter / 4, .is_preview = true};
        assert_int_equal(ica_jpeg_read_pixels(file.bytes, file.size, extent, &sink, NULL), ICA_OK);
        assert_lowest_frequencies(file, &sink.raster);
        ica_raster_sink_clear(&sink);
        free(file.bytes);
    }
}

/* The width of what stands in for the image; 0 if nothing does. */
static uint32_t preview_width(struct file file, uint32_t wanted, uint32_t least)
{
    struct ica_image_info info;
    struct ica_raster_sink sink;
    ica_raster_sink_init(&sink, wanted);
    assert_int_equal(ica_jpeg_read_header(file.bytes, file.size, &info, NULL), ICA_OK);
    bool is_used = ica_jpeg_codec.decode_preview(file.bytes, file.size, &info, least, &sink);
    uint32_t width = is_used ? sink.raster.width : 0;
    ica_raster_sink_clear(&sink);
    return width;
}

static const struct recipe photo = {
    .width = 2400, .height = 1800, .across = 2, .down = 1, .quality = 80};

static void test_a_smaller_scale_stands_in_if_large_enough_and_intact(void **state)
{
    (void)state;
    for (int is_progressive = 0; is_progressive < 2; is_progressive++) {
        struct recipe recipe = photo;
        recipe.is_progressive = is_progressive;
        struct file file = encode(recipe);
        assert_int_equal(preview_width(file, 300, 100), 300);
        assert_int_equal(preview_width(file, 300, 226), 600);
        assert_int_equal(preview_width(file, 450, 100), 600);
        assert_int_equal(preview_width(file, 200, 100), 0);
        assert_int_equal(preview_width(file, 594, 222), 600);
        assert_int_equal(preview_width(file, 594, 451), 0);
        file.size -= file.size / 8;
        assert_int_equal(preview_width(file, 300, 100), 0);
        assert_false(decode_eighth(file).is_whole);
        free(file.bytes);
    }
}

static void put_be32(uint8_t *bytes, size_t value)
{
    for (size_t i = 0; i < 4; i++) {
        bytes[i] = (uint8_t)(value >> (24 - 8 * i));
    }
}

/* `primary` with an MPF index, followed by `second`. */
static struct file join(struct file primary, struct recipe second, uint32_t type)
{
    enum { INDEX = 10, SECOND_ENTRY = INDEX + 26 + 16, HEAD = SECOND_ENTRY + 16 };
    static const char head[HEAD] = "\xff\xd8\xff\xe2\0\x40MPF\0MM\0*\0\0\0\x08"
                                   "\0\x01\xb0\x02\0\x07\0\0\0\x20\0\0\0\x1a\0\0\0\0\x20\x03";
    struct file appended = encode(second);
    size_t end = HEAD + primary.size - 2;
    struct file file = {calloc(1, end + appended.size), end + appended.size};
    assert_non_null(file.bytes);
    memcpy(file.bytes, head, HEAD);
    memcpy(file.bytes + HEAD, primary.bytes + 2, primary.size - 2);
    memcpy(file.bytes + end, appended.bytes, appended.size);
    put_be32(file.bytes + SECOND_ENTRY, type);
    put_be32(file.bytes + SECOND_ENTRY + 4, appended.size);
    put_be32(file.bytes + SECOND_ENTRY + 8, end - INDEX);
    free(appended.bytes);
    return file;
}

/* It may show the picture before an edit. */
static void test_an_mpf_preview_is_noted_but_not_used(void **state)
{
    (void)state;
    static const uint32_t types[] = {LARGE_THUMBNAIL, STEREO_VIEW, GAIN_MAP};
    struct recipe preview = photo;
    preview.width = 400;
    preview.height = 300;
    struct file primary = encode(photo);
    for (size_t i = 0; i < ICA_ARRAY_LEN(types); i++) {
        struct ica_image_info info;
        struct file file = join(primary, preview, types[i]);
        assert_int_equal(preview_width(file, 450, 200), photo.width / 4);
        assert_int_equal(ica_jpeg_codec.read_header(file.bytes, file.size, &info, NULL), ICA_OK);
        assert_int_equal(info.facts.traits,
                         types[i] == LARGE_THUMBNAIL ? ICA_TRAIT_DOUBTFUL_PREVIEW : 0);
        for (size_t bit = 48; bit < 544; bit += 9) { /* a damaged index is no error */
            file.bytes[bit / 8] ^= (uint8_t)(1U << bit % 8);
            assert_int_equal(ica_jpeg_codec.read_header(file.bytes, file.size, &info, NULL),
                             ICA_OK);
            file.bytes[bit / 8] ^= (uint8_t)(1U << bit % 8);
        }
        free(file.bytes);
    }
    free(primary.bytes);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_eighth_scale_equals_the_library),
        cmocka_unit_test(test_unusual_sampling_is_left_to_the_library),
        cmocka_unit_test(test_damaged_files_equal_the_library),
        cmocka_unit_test(test_a_preview_at_quarter_scale_has_the_lowest_frequencies),
        cmocka_unit_test(test_a_smaller_scale_stands_in_if_large_enough_and_intact),
        cmocka_unit_test(test_an_mpf_preview_is_noted_but_not_used),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
