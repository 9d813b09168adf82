/* SPDX-License-Identifier: Apache-2.0 */
/* Contract of the decoder port, with all codecs: what a user may upload, and what they may not.
 * Each test runs with the decoder of this process and with the one in a sandbox. */
#include "support/cmocka_all.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/codecs/bmp/bmp_codec.h"
#include "adapters/codecs/jpeg/jpeg_codec.h"
#include "adapters/codecs/png/png_codec.h"
#include "adapters/codecs/webp/webp_codec.h"
#include "adapters/decoding/lcms/lcms_colour.h"
#include "adapters/decoding/local_decoder/local_decoder.h"
#include "adapters/decoding/sandboxed_decoder/sandboxed_decoder.h"
#include "application/models/cached_embeddings.h"
#include "base/memory.h"
#include "domain/image/format.h"
#include "program/codecs/codecs.h"
#include "support/test_picture.h"
#include "support/test_random.h"

#define CROP_SIDE      32
#define THUMBNAIL_SIDE 24

struct fixture {
    struct ica_colour *colour; /* NULL in a sandbox */
    struct ica_decoder *decoder;
};

static bool in_sandbox;

static void open_decoder(struct fixture *fixture, struct ica_decode_limits limits)
{
    struct ica_error err = {0};
    if (in_sandbox) {
        bool closed;
        const struct ica_sandbox_config config = {
            .limits = limits, .max_file_bytes = 16u << 20, .n_workers = 1, .max_seconds = 60};
        fixture->colour = NULL;
        assert_int_equal(ica_sandboxed_decoder_open(&fixture->decoder, &closed, &config, &err),
                         ICA_OK);
        return;
    }
    assert_int_equal(ica_lcms_colour_open(&fixture->colour, &err), ICA_OK);
    assert_int_equal(ica_local_decoder_open(&fixture->decoder, ica_codecs, ica_n_codecs,
                                            fixture->colour, &limits, &err),
                     ICA_OK);
}

static void close_decoder(struct fixture *fixture)
{
    ica_decoder_destroy(fixture->decoder);
    ica_colour_destroy(fixture->colour);
}

static int set_up(void **state)
{
    static struct fixture fixture;
    const struct ica_decode_limits limits = {
        .max_pixels = ICA_DEFAULT_MAX_PIXELS,
        .max_decode_bytes = ICA_DEFAULT_MAX_DECODE_BYTES,
    };
    open_decoder(&fixture, limits);
    *state = &fixture;
    return 0;
}

static int tear_down(void **state)
{
    close_decoder(*state);
    return 0;
}

static enum ica_status decode(const struct fixture *fixture, const uint8_t *bytes, size_t size,
                              struct ica_decoded *decoded, struct ica_error *err)
{
    const struct ica_decode_request request = {
        .bytes = bytes,
        .size_bytes = size,
        .crop = {.short_side = CROP_SIDE, .size = CROP_SIDE},
        .thumbnail_side = THUMBNAIL_SIDE,
    };
    *decoded = (struct ica_decoded){0};
    return ica_decoder_decode(fixture->decoder, &request, decoded, err);
}

static enum ica_status decode_file(const struct fixture *fixture, const char *name,
                                   struct ica_decoded *decoded, struct ica_error *err)
{
    struct test_file file = test_file_read(name);
    enum ica_status status = decode(fixture, file.bytes, file.size, decoded, err);
    free(file.bytes);
    return status;
}

/* Whether the library for such files was missing when this was built. */
static bool is_not_built(const char *name)
{
    const struct ica_format *format = ica_format_by_suffix(name);
    return format && format->use == ICA_FORMAT_NOT_BUILT;
}

static void check_readable(const struct fixture *fixture, const char *name,
                           enum test_picture_look look, int tolerance)
{
    struct ica_decoded decoded;
    struct ica_error err = {0};
    enum ica_status status = decode_file(fixture, name, &decoded, &err);
    if (status == ICA_EUNAVAILABLE || is_not_built(name)) {
        print_message("%s: no decoder installed\n", name);
        return;
    }
    if (status) {
        fail_msg("%s: %s", name, err.text);
    }
    assert_int_equal(decoded.model.width, CROP_SIDE);
    assert_int_equal(decoded.model.height, CROP_SIDE);
    assert_int_equal(decoded.thumbnail.width, THUMBNAIL_SIDE);
    assert_int_equal(decoded.thumbnail.height, THUMBNAIL_SIDE * 2 / 3);
    test_picture_check(&decoded.model, look, tolerance, name);
    test_picture_check(&decoded.thumbnail, look, tolerance, name);
    ica_decoded_clear(&decoded);
}

static void test_all_orientations_look_the_same(void **state)
{
    for (int orientation = 1; orientation <= 8; orientation++) {
        char name[32];
        (void)snprintf(name, sizeof name, "orientation-%d.jpg", orientation);
        check_readable(*state, name, LOOK_COLOUR, 8);
    }
    check_readable(*state, "orientation-6.png", LOOK_COLOUR, 2);
    check_readable(*state, "orientation-6.webp", LOOK_COLOUR, 8);
    check_readable(*state, "orientation-6.tiff", LOOK_COLOUR, 2);
    check_readable(*state, "orientation-6.heic", LOOK_COLOUR, 8);
}

static void test_all_variants_look_right(void **state)
{
    static const struct {
        const char *file;
        enum test_picture_look look;
        int tolerance;
    } variants[] = {
        {"colour.jpg", LOOK_COLOUR, 8},
        {"progressive.jpg", LOOK_COLOUR, 8},
        {"grey.jpg", LOOK_GREY, 8},
        {"16-bit.png", LOOK_COLOUR, 2},
        {"interlaced.png", LOOK_COLOUR, 2},
        {"palette-alpha.png", LOOK_ALPHA, 2},
        {"grey-alpha.png", LOOK_GREY_ALPHA, 2},
        {"black-white.png", LOOK_BLACK_WHITE, 2},
        {"animated.webp", LOOK_COLOUR, 8},
        {"animated.gif", LOOK_COLOUR, 2},
        {"alpha.webp", LOOK_ALPHA, 8},
        {"alpha.tiff", LOOK_ALPHA, 2},
        {"16-bit.tiff", LOOK_GREY, 2},
        {"rle4.bmp", LOOK_COLOUR, 2},
        {"colour.heic", LOOK_COLOUR, 8},
        {"alpha.avif", LOOK_ALPHA, 8},
    };
    for (size_t i = 0; i < sizeof variants / sizeof *variants; i++) {
        check_readable(*state, variants[i].file, variants[i].look, variants[i].tolerance);
    }
}

/* Real inks are far less pure than the screen's colours, blue most of all: hence the tolerance. */
static void test_inks_become_colours(void **state)
{
    check_readable(*state, "cmyk.jpg", LOOK_COLOUR, 75);
    check_readable(*state, "ycck.jpg", LOOK_COLOUR, 75);
    check_readable(*state, "cmyk.tiff", LOOK_COLOUR, 75);
}

static void test_profile_is_applied(void **state)
{
    check_readable(*state, "profile.jpg", LOOK_EXCHANGED, 10);
}

/* Of the bright yellow, PQ's highlights are compressed. */
static void test_colours_given_by_numbers(void **state)
{
    check_readable(*state, "display-p3.heic", LOOK_COLOUR, 8);
    check_readable(*state, "pq.heic", LOOK_COLOUR, 32);
    check_readable(*state, "pq.png", LOOK_COLOUR, 32);
}

/* The largest photos of phones, as far as the limits know them: by what their header says. */
static void test_photos_of_200_megapixels_are_not_refused(void **state)
{
    static const uint8_t size[] = {0, 0, 12240 >> 8, 12240 & 255, 0, 0, 16320 >> 8, 16320 & 255};
    struct test_file file = test_file_read("colour.heic");
    uint8_t *extent = memmem(file.bytes, file.size, "ispe", 4);
    uint8_t *crop = memmem(file.bytes, file.size, "clap", 4);
    assert_non_null(extent);
    assert_non_null(crop);
    memcpy(extent + 8, size, sizeof size);
    memcpy(crop, "free", 4);
    struct ica_decoded decoded;
    struct ica_error err = {0};
    assert_int_not_equal(decode(*state, file.bytes, file.size, &decoded, &err), ICA_ETOOLARGE);
    assert_int_equal(decoded.info.width, 12240);
    assert_int_equal(decoded.info.height, 16320);
    ica_decoded_clear(&decoded);
    free(file.bytes);
}

/* White art would be blank on white: painted and bare places have to differ. */
static void test_white_art_can_be_seen(void **state)
{
    static const char *const files[] = {"white-art.png", "white-art.webp", "white-art.gif"};
    for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
        struct ica_decoded decoded;
        assert_int_equal(decode_file(*state, files[i], &decoded, NULL), ICA_OK);
        const uint8_t *middle = ica_pixels_row(&decoded.model, CROP_SIDE / 2);
        assert_in_range(middle[CROP_SIDE / 8 * 3], 0, 128);
        assert_in_range(middle[CROP_SIDE * 7 / 8 * 3], 250, 255);
        ica_decoded_clear(&decoded);
    }
}

/* Developed, or the camera's JPEG; all taken with the camera on its side. */
static void test_raw_photos(void **state)
{
    static const char *const files[] = {"sensor.dng", "preview.nef", "turned-preview.nef",
                                        "small-preview.nef", "preview.raf"};
    for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
        check_readable(*state, files[i], LOOK_COLOUR, 12);
    }
    struct ica_decoded decoded;
    assert_int_equal(decode_file(*state, "preview.nef", &decoded, NULL), ICA_OK);
    assert_string_equal(decoded.info.format, "raw");
    assert_true(decoded.info.foreign);
    assert_int_equal(decoded.info.width, 4000);
    assert_int_equal(decoded.info.height, 6000);
    assert_string_equal(decoded.info.taken_at, "2021:03:04 05:06:07");
    ica_decoded_clear(&decoded);
}

/* A build without librsvg does not know them. */
static bool reads_drawings(void)
{
    for (size_t i = 0; i < ica_n_codecs; i++) {
        if (strcmp(ica_codecs[i]->name, "svg") == 0) {
            return true;
        }
    }
    return false;
}

static void test_drawings(void **state)
{
    if (!reads_drawings()) {
        skip_because("built without SVG support");
    }
    check_readable(*state, "colour.svg", LOOK_COLOUR, 2);
    check_readable(*state, "alpha.svgz", LOOK_ALPHA, 2);
}

/* Lossy, lossless, a packed JPEG. */
static void test_jpeg_xl(void **state)
{
    static const struct {
        const char *file;
        enum test_picture_look look;
        int tolerance;
    } variants[] = {
        {"colour.jxl", LOOK_COLOUR, 8},        {"lossless.jxl", LOOK_COLOUR, 2},
        {"alpha.jxl", LOOK_ALPHA, 2},          {"grey.jxl", LOOK_GREY, 2},
        {"from-jpeg.jxl", LOOK_COLOUR, 8},     {"dated.jxl", LOOK_COLOUR, 2},
        {"animated-fade.jxl", LOOK_COLOUR, 2}, {"profile.jxl", LOOK_EXCHANGED, 16},
        {"pq.jxl", LOOK_COLOUR, 32},
    };
    for (size_t i = 0; i < sizeof variants / sizeof *variants; i++) {
        check_readable(*state, variants[i].file, variants[i].look, variants[i].tolerance);
    }
    /* That of the block in the file; its orientation does not count. */
    struct ica_decoded decoded;
    if (decode_file(*state, "dated.jxl", &decoded, NULL) == ICA_OK) {
        assert_string_equal(decoded.info.format, "jxl");
        assert_string_equal(decoded.info.taken_at, "2021:03:04 05:06:07");
        assert_true(decoded.info.foreign);
    }
    ica_decoded_clear(&decoded);
}

static enum ica_status decode_text(const struct fixture *fixture, const char *text,
                                   struct ica_decoded *decoded, struct ica_error *err)
{
    return decode(fixture, (const uint8_t *)text, strlen(text), decoded, err);
}

/* By default, libxml2 limits an attribute to 10 MB. */
static void test_drawings_with_large_pictures(void **state)
{
    static const char head[] = "<svg xmlns='http://www.w3.org/2000/svg' width='48' height='32'>"
                               "<rect width='9' height='9'/><image href='data:image/png;base64,";
    static const char tail[] = "'/></svg>";
    const size_t n = 10400000;
    struct ica_decoded decoded;
    if (!reads_drawings()) {
        skip_because("built without SVG support");
    }
    char *text = malloc(sizeof head + n + sizeof tail);
    assert_non_null(text);
    memcpy(text, head, strlen(head));
    memset(text + strlen(head), 'A', n);
    memcpy(text + strlen(head) + n, tail, sizeof tail);
    assert_int_equal(decode_text(*state, text, &decoded, NULL), ICA_OK);
    ica_decoded_clear(&decoded);
    free(text);
}

/* What an SVG refers to outside itself is left out. */
static void test_drawings_see_no_files(void **state)
{
    char text[2048];
    struct ica_decoded decoded;
    if (!reads_drawings()) {
        skip_because("built without SVG support");
    }
    (void)snprintf(text, sizeof text,
                   "<svg xmlns='http://www.w3.org/2000/svg' width='48' height='32'>"
                   "<rect width='9' height='9' fill='red'/>"
                   "<image width='48' height='32' href='file://%s/images/colour.png'/></svg>",
                   ICA_TEST_DATA);
    assert_int_equal(decode_text(*state, text, &decoded, NULL), ICA_OK);
    assert_int_equal(ica_pixels_row(&decoded.thumbnail, 12)[3 * 20], 255);
    assert_int_equal(ica_pixels_row(&decoded.thumbnail, 12)[3 * 20 + 2], 255);
    ica_decoded_clear(&decoded);
}

static void test_a_dng_in_jpeg_xl_is_refused_by_that_name(void **state)
{
    static const uint8_t uncompressed[] = {3, 1, 3, 0, 1, 0, 0, 0, 1, 0}; /* tag 259: one short */
    static const uint8_t jpeg_xl[] = {0x42, 0xCD};
    struct ica_decoded decoded;
    struct ica_error err = {0};
    struct test_file file = test_file_read("sensor.dng");
    uint8_t *entry = memmem(file.bytes, file.size, uncompressed, sizeof uncompressed);
    assert_non_null(entry);
    memcpy(entry + 8, jpeg_xl, sizeof jpeg_xl);
    assert_int_not_equal(decode(*state, file.bytes, file.size, &decoded, &err), ICA_OK);
    assert_non_null(strstr(err.text, "This DNG is compressed with JPEG XL"));
    ica_decoded_clear(&decoded);
    free(file.bytes);
}

/* Their libraries are in processes of their own: whatever happens there is an error or a picture.
 */
static void test_damage_in_files_for_helpers(void **state)
{
    static const char *const files[] = {"sensor.dng", "small-preview.nef", "colour.svg",
                                        "alpha.svgz", "colour.jxl",        "from-jpeg.jxl",
                                        "alpha.jxl"};
    struct test_random random = {1};
    for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
        struct test_file file = test_file_read(files[i]);
        for (int round = 0; round < 15; round++) {
            struct ica_decoded decoded;
            struct ica_error err = {0};
            file.bytes[test_random_below(&random, file.size)] =
                (uint8_t)test_random_below(&random, 256);
            enum ica_status status = decode(*state, file.bytes, file.size, &decoded, &err);
            assert_true(status ? err.text[0] != 0 : decoded.model.samples != NULL);
            ica_decoded_clear(&decoded);
        }
        free(file.bytes);
    }
}

/* A long picture becomes a column of squares, in the order in which the file has them. */
static void test_all_of_a_panorama_is_seen(void **state)
{
    static const char *const files[] = {"panorama.jpg", "panorama-turned.jpg"};
    static const uint8_t colours[][3] = {
        {210, 40, 40}, {40, 170, 60}, {40, 60, 200}, {230, 210, 60}, {210, 40, 40}};
    for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
        struct ica_decoded decoded;
        assert_int_equal(decode_file(*state, files[i], &decoded, NULL), ICA_OK);
        assert_int_equal(decoded.model.width, CROP_SIDE);
        assert_int_equal(decoded.model.height, 5 * CROP_SIDE);
        for (uint32_t k = 0; k < 5; k++) {
            size_t middle = CROP_SIDE / 2;
            const uint8_t *pixel =
                ica_pixels_row(&decoded.model, k * CROP_SIDE + (uint32_t)middle) + middle * 3;
            const uint8_t *expected = colours[i == 0 ? k : 4 - k];
            for (size_t s = 0; s < 3; s++) {
                assert_in_range(pixel[s] + 8, expected[s], expected[s] + 16);
            }
        }
        assert_int_equal(decoded.thumbnail.width, THUMBNAIL_SIDE);
        ica_decoded_clear(&decoded);
    }
}

/* A file's beginning tells what its header says. */
static void test_the_header_alone(void **state)
{
    const struct fixture *fixture = *state;
    struct test_file file = test_file_read("panorama.jpg");
    const struct ica_decode_request request = {
        .bytes = file.bytes,
        .size_bytes = file.size - 60,
        .header_only = true,
        .crop = {.short_side = CROP_SIDE, .size = CROP_SIDE},
    };
    struct ica_decoded decoded = {0};
    assert_int_equal(ica_decoder_decode(fixture->decoder, &request, &decoded, NULL), ICA_OK);
    assert_int_equal(decoded.info.width, 160);
    assert_null(decoded.model.samples);
    ica_decoded_clear(&decoded);
    free(file.bytes);
}

static void test_header_facts(void **state)
{
    struct ica_decoded decoded;
    assert_int_equal(decode_file(*state, "orientation-8.jpg", &decoded, NULL), ICA_OK);
    assert_string_equal(decoded.info.format, "jpeg");
    assert_int_equal(decoded.info.width, TEST_PICTURE_HEIGHT);
    assert_int_equal(decoded.info.height, TEST_PICTURE_WIDTH);
    assert_int_equal(decoded.info.orientation, 8);
    assert_string_equal(decoded.info.taken_at, "2021:03:04 05:06:07");
    ica_decoded_clear(&decoded);
}

/* EXIF, and the notes of XMP, of every format that has them; or XMP alone. */
static void test_facts_of_photos(void **state)
{
    static const char *const files[] = {"photo.jpg", "photo.png",  "photo.webp",
                                        "photo.jp2", "photo.heic", "photo.tiff",
                                        "photo.psd", "photo.jxl",  "xmp-only.jpg"};
    for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
        struct ica_decoded decoded;
        enum ica_status status = decode_file(*state, files[i], &decoded, NULL);
        if (status == ICA_EUNAVAILABLE || status == ICA_EFORMAT) { /* a library is missing */
            ica_decoded_clear(&decoded);
            continue;
        }
        const struct ica_photo_facts *facts = &decoded.info.facts;
        assert_int_equal(status, ICA_OK);
        assert_string_equal(decoded.info.taken_at, "2021:03:04 05:06:07");
        assert_string_equal(facts->utc_offset, "+01:00");
        assert_string_equal(facts->camera, "Canon EOS 80D");
        assert_true(facts->has_place);
        assert_float_equal(facts->latitude, 47.37, 1e-6);
        assert_float_equal(facts->longitude, -8.54, 1e-6);
        assert_int_equal(facts->rating, 4);
        assert_non_null(decoded.notes);
        assert_string_equal(decoded.notes, "Two & two\ncolours\nVierecke <4>\n");
        ica_decoded_clear(&decoded);
    }
}

/* The sandbox cannot open files, so iconv's module must be loaded before. */
static void test_metadata_in_windows_1252(void **state)
{
    struct ica_decoded decoded;
    struct test_file file = test_file_read("photo.jpg");
    char *model = memmem(file.bytes, file.size, "EOS 80D", strlen("EOS 80D"));
    assert_non_null(model);
    *model = '\xC9';
    assert_int_equal(decode(*state, file.bytes, file.size, &decoded, NULL), ICA_OK);
    assert_string_equal(decoded.info.facts.camera, "Canon ÉOS 80D");
    ica_decoded_clear(&decoded);
    free(file.bytes);
}

static void test_extreme_shapes(void **state)
{
    static const char *const files[] = {"1x1.png", "1x20000.png"};
    for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
        struct ica_decoded decoded;
        assert_int_equal(decode_file(*state, files[i], &decoded, NULL), ICA_OK);
        assert_int_equal(decoded.model.width, CROP_SIDE);
        assert_int_equal(decoded.model.samples[0], 210);
        assert_int_equal(decoded.thumbnail.width, 1);
        ica_decoded_clear(&decoded);
    }
}

static void test_no_thumbnail_unless_wanted(void **state)
{
    const struct fixture *fixture = *state;
    struct test_file file = test_file_read("colour.png");
    struct ica_decoded decoded = {0};
    struct ica_decode_request request = {
        .bytes = file.bytes, .size_bytes = file.size, .crop = {.short_side = 40, .size = 36}};
    assert_int_equal(ica_decoder_decode(fixture->decoder, &request, &decoded, NULL), ICA_OK);
    assert_int_equal(decoded.model.width, 36);
    assert_null(decoded.thumbnail.samples);
    ica_decoded_clear(&decoded);
    request.thumbnail_side = ICA_MAX_PICTURE_SIDE + 1;
    assert_int_equal(ica_decoder_decode(fixture->decoder, &request, &decoded, NULL), ICA_EINVALID);
    free(file.bytes);
}

static void test_both_sides_can_be_stretched(void **state)
{
    const struct fixture *fixture = *state;
    struct test_file file = test_file_read("colour.png");
    struct ica_decoded decoded = {0};
    struct ica_decode_request request = {
        .bytes = file.bytes,
        .size_bytes = file.size,
        .crop = {.short_side = 40, .size = 40, .rule = ICA_RESIZE_STRETCH},
    };
    assert_int_equal(ica_decoder_decode(fixture->decoder, &request, &decoded, NULL), ICA_OK);
    assert_int_equal(decoded.model.width, 40);
    assert_int_equal(decoded.model.height, 40);
    ica_decoded_clear(&decoded);
    static const struct ica_crop wrong[] = {
        {.size = 40, .rule = ICA_RESIZE_STRETCH},
        {.short_side = 40, .rule = ICA_RESIZE_STRETCH},
        {.short_side = 0, .size = 40},
        {.short_side = 40, .size = 30, .rule = ICA_RESIZE_STRETCH},
    };
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
        request.crop = wrong[i];
        assert_int_equal(ica_decoder_decode(fixture->decoder, &request, &decoded, NULL),
                         ICA_EINVALID);
        ica_decoded_clear(&decoded);
    }
    free(file.bytes);
}

/* 33 x 22 pixels in a square of 33. The filling is as said, whatever the colours of the file are
 * and however it is stored; its odd row is below. */
static void test_padding_is_srgb_and_upright(void **state)
{
    const struct fixture *fixture = *state;
    static const char *const files[] = {"colour.png",        "cmyk.jpg",
                                        "profile.jpg",       "orientation-3.jpg",
                                        "orientation-6.jpg", "orientation-8.jpg"};
    static const uint8_t padding[] = {1, 120, 254};
    for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
        struct test_file file = test_file_read(files[i]);
        struct ica_decoded decoded = {0};
        struct ica_decode_request request = {
            .bytes = file.bytes,
            .size_bytes = file.size,
            .crop = {.short_side = 33,
                     .size = 33,
                     .rule = ICA_RESIZE_PAD,
                     .padding = {1, 120, 254}},
        };
        assert_int_equal(ica_decoder_decode(fixture->decoder, &request, &decoded, NULL), ICA_OK);
        assert_int_equal(decoded.model.width, 33);
        assert_int_equal(decoded.model.height, 33);
        for (uint32_t y = 0; y < 33; y++) {
            const uint8_t *row = ica_pixels_row(&decoded.model, y);
            bool filled = y < 5 || y >= 5 + 22;
            assert_int_equal(memcmp(row, padding, sizeof padding) == 0, filled);
        }
        ica_decoded_clear(&decoded);
        free(file.bytes);
    }
}

/* All of a file's pixels, as its codec gives them. */
static struct ica_pixels whole_picture(const struct ica_codec *codec, const struct test_file *file)
{
    struct ica_image_info info = {0};
    struct ica_raster_sink sink;
    ica_raster_sink_init(&sink, UINT32_MAX);
    assert_int_equal(codec->read_header(file->bytes, file->size, &info, NULL), ICA_OK);
    assert_int_equal(codec->decode(file->bytes, file->size, &info, &sink, NULL), ICA_OK);
    struct ica_pixels pixels = sink.raster;
    sink.raster = (struct ica_pixels){0};
    ica_raster_sink_clear(&sink);
    return pixels;
}

/* Resized once, from all pixels; a codec's own scaling and the sink's would show. */
static void test_exact_pixels_are_resized_once(void **state)
{
    const struct fixture *fixture = *state;
    static const struct {
        const char *file;
        const struct ica_codec *codec;
    } cases[] = {{"colour.jpg", &ica_jpeg_codec},
                 {"interlaced.png", &ica_png_codec},
                 {"colour.webp", &ica_webp_codec}};
    const struct ica_crop crop = {.short_side = 5, .size = 5};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct test_file file = test_file_read(cases[i].file);
        struct ica_pixels whole = whole_picture(cases[i].codec, &file);
        struct ica_pixels expected = {0};
        assert_int_equal(whole.width, TEST_PICTURE_WIDTH);
        assert_int_equal(ica_resize_crop(&whole, 1, crop, &expected, NULL), ICA_OK);
        for (int exact = 0; exact <= 1; exact++) {
            const struct ica_decode_request request = {
                .bytes = file.bytes, .size_bytes = file.size, .crop = crop, .exact = exact};
            struct ica_decoded decoded = {0};
            assert_int_equal(ica_decoder_decode(fixture->decoder, &request, &decoded, NULL),
                             ICA_OK);
            assert_int_equal(memcmp(decoded.model.samples, expected.samples,
                                    crop.size * ica_pixels_row_bytes(&expected)) == 0,
                             exact);
            ica_decoded_clear(&decoded);
        }
        ica_pixels_clear(&expected);
        ica_pixels_clear(&whole);
        free(file.bytes);
    }
}

/* Each refusal says why, and the next picture is decoded as if nothing had been. */
static void check_refused(const struct fixture *fixture, const uint8_t *bytes, size_t size,
                          enum ica_status expected, const char *word)
{
    struct ica_decoded decoded;
    struct ica_error err = {0};
    assert_int_equal(decode(fixture, bytes, size, &decoded, &err), expected);
    if (!strstr(err.text, word)) {
        fail_msg("\"%s\" does not say \"%s\"", err.text, word);
    }
    assert_null(decoded.model.samples);
    ica_decoded_clear(&decoded);
    check_readable(fixture, "colour.jpg", LOOK_COLOUR, 8);
}

static void check_file_refused(const struct fixture *fixture, const char *name, size_t cut,
                               enum ica_status expected, const char *word)
{
    struct test_file file = test_file_read(name);
    check_refused(fixture, file.bytes, file.size - cut, expected, word);
    free(file.bytes);
}

static void test_refuses_what_is_no_image(void **state)
{
    static const char text[] = "Dear Sir or Madam, please find attached the photo you asked for.";
    check_refused(*state, (const uint8_t *)"", 0, ICA_EFORMAT, "empty");
    check_refused(*state, (const uint8_t *)text, sizeof text - 1, ICA_EFORMAT,
                  "not in a recognised image format");
    check_refused(*state, (const uint8_t *)"\xff\xd8\xff", 3, ICA_ECORRUPT, "truncated");
}

/* The upper half is there at least. */
static void test_reads_files_without_their_end(void **state)
{
    static const struct {
        const char *file;
        size_t missing;
    } cut[] = {{"long.jpg", 10},
               {"long.jpg", 700},
               {"long-progressive.jpg", 10},
               {"long.png", 30},
               {"long.png", 100},
               {"long.webp", 100},
               {"long.gif", 1000},
               {"long-interlaced.gif", 1000},
               {"long-lossless.webp", 40},
               {"long.jxl", 2000},
               {"top-down.bmp", 3000},
               {"565.bmp", 60}};
    for (size_t i = 0; i < sizeof cut / sizeof *cut; i++) {
        if (is_not_built(cut[i].file)) {
            continue;
        }
        struct test_file file = test_file_read(cut[i].file);
        struct ica_decoded decoded;
        struct ica_error err = {0};
        if (decode(*state, file.bytes, file.size - cut[i].missing, &decoded, &err)) {
            fail_msg("%s without %zu bytes: %s", cut[i].file, cut[i].missing, err.text);
        }
        if (!decoded.info.incomplete) {
            fail_msg("%s: nobody noticed that %zu bytes are missing", cut[i].file, cut[i].missing);
        }
        ica_decoded_clear(&decoded);
        assert_int_equal(decode(*state, file.bytes, file.size, &decoded, &err), ICA_OK);
        assert_false(decoded.info.incomplete);
        ica_decoded_clear(&decoded);
        free(file.bytes);
    }
}

static void test_refuses_what_is_less_than_half(void **state)
{
    check_file_refused(*state, "colour.jpg", 100, ICA_ECORRUPT, "JPEG file is truncated");
    check_file_refused(*state, "progressive.jpg", 200, ICA_ECORRUPT, "JPEG file is truncated");
    check_file_refused(*state, "colour.png", 80, ICA_ECORRUPT, "PNG file is truncated");
    check_file_refused(*state, "lossless.webp", 30, ICA_ECORRUPT, "WebP file is truncated");
    check_file_refused(*state, "colour.gif", 160, ICA_ECORRUPT, "GIF file is truncated");
    check_file_refused(*state, "top-down.bmp", 3100, ICA_ECORRUPT, "BMP file is truncated");
    check_file_refused(*state, "colour.tiff", 1000, ICA_ECORRUPT, "TIFF");
    check_file_refused(*state, "colour.avif", 60, ICA_ECORRUPT, "AVIF");
}

static void test_refuses_bombs_by_their_header(void **state)
{
    check_file_refused(*state, "60000x60000.png", 0, ICA_ETOOLARGE,
                       "60000 x 60000 pixels; the limit is 256000000 pixels");
    check_file_refused(*state, "60000x60000.jpg", 0, ICA_ETOOLARGE, "60000 x 60000");
}

static void test_limits_are_settings(void **state)
{
    (void)state;
    struct fixture small = {0};
    struct ica_decoded decoded;
    struct ica_error err = {0};
    open_decoder(&small, (struct ica_decode_limits){.max_pixels = 48 * 32 - 1,
                                                    .max_decode_bytes = 1u << 20});
    assert_int_equal(decode_file(&small, "colour.png", &decoded, &err), ICA_ETOOLARGE);
    assert_non_null(strstr(err.text, "limit is 1535 pixels"));
    close_decoder(&small);
    open_decoder(&small,
                 (struct ica_decode_limits){.max_pixels = 48 * 32, .max_decode_bytes = 1000});
    assert_int_equal(decode_file(&small, "interlaced.png", &decoded, &err), ICA_ETOOLARGE);
    assert_non_null(strstr(err.text, "bytes of memory; the limit is 1000"));
    close_decoder(&small);
}

/* All pixels need more memory than a shrunk picture does; the message says what would help. */
static void test_exact_pixels_obey_the_limit(void **state)
{
    (void)state;
    struct test_file file = test_file_read("top-down.bmp");
    struct ica_image_info info = {0};
    assert_int_equal(ica_bmp_codec.read_header(file.bytes, file.size, &info, NULL), ICA_OK);
    struct fixture small = {0};
    open_decoder(&small, (struct ica_decode_limits){.max_pixels = 48 * 32,
                                                    .max_decode_bytes = info.decode_bytes + 1000});
    struct ica_decode_request request = {
        .bytes = file.bytes, .size_bytes = file.size, .crop = {.short_side = 4, .size = 4}};
    struct ica_decoded decoded = {0};
    struct ica_error err = {0};
    assert_int_equal(ica_decoder_decode(small.decoder, &request, &decoded, &err), ICA_OK);
    ica_decoded_clear(&decoded);
    request.exact = true;
    assert_int_equal(ica_decoder_decode(small.decoder, &request, &decoded, &err), ICA_ETOOLARGE);
    assert_non_null(strstr(err.text, "bytes of memory; the limit is 1000. Decoding in fast"));
    ica_decoded_clear(&decoded);
    close_decoder(&small);
    free(file.bytes);
}

static void test_a_second_model_gets_the_picture_that_it_would_get_alone(void **state)
{
    static const char *const names[] = {"orientation-6.jpg", "orientation-6.webp", "16-bit.png"};
    const struct fixture *fixture = *state;
    const struct ica_crop first = {.short_side = 8, .size = 6};
    const struct ica_crop second = {
        .short_side = 4, .size = 4, .rule = ICA_RESIZE_STRETCH, .shared_side = first.short_side};
    for (size_t i = 0; i < 2 * (sizeof names / sizeof *names); i++) {
        struct test_file file = test_file_read(names[i / 2]);
        struct ica_decode_request request = {
            .bytes = file.bytes, .size_bytes = file.size, .crop = second, .exact = i % 2};
        struct ica_decoded alone = {0};
        struct ica_decoded both = {0};
        assert_int_equal(ica_decoder_decode(fixture->decoder, &request, &alone, NULL), ICA_OK);
        request.crop = first;
        request.second_crop = second;
        assert_int_equal(ica_decoder_decode(fixture->decoder, &request, &both, NULL), ICA_OK);
        assert_null(alone.second_model.samples);
        assert_int_equal(both.model.width, first.size);
        assert_int_equal(both.second_model.height, second.size);
        assert_memory_equal(both.second_model.samples, alone.model.samples,
                            second.size * ica_pixels_row_bytes(&alone.model));
        ica_decoded_clear(&alone);
        ica_decoded_clear(&both);
        free(file.bytes);
    }
}

static void hash_model_input(const struct fixture *fixture,
                             const struct ica_decode_request *request, struct ica_sha256 *hash)
{
    static const struct ica_model_input input = {.layout = ICA_LAYOUT_NCHW,
                                                 .is_float = true,
                                                 .mean = {120, 110, 100},
                                                 .scale = {0.5F, 0.25F, 0.125F}};
    struct ica_decoded decoded = {0};
    assert_int_equal(ica_decoder_decode(fixture->decoder, request, &decoded, NULL), ICA_OK);
    size_t size = decoded.model.height * ica_pixels_row_bytes(&decoded.model) * sizeof(float);
    float *tensor = test_malloc(size);
    ica_model_pixels_write(&input, &decoded.model, tensor);
    ica_sha256_add(hash, tensor, size);
    test_free(tensor);
    ica_decoded_clear(&decoded);
}

/* If this fails, cached embeddings are stale: raise ICA_PREPROCESSING_VERSION, and add its hash. */
static void test_other_pixels_need_another_version(void **state)
{
    static const char *const recorded[ICA_PREPROCESSING_VERSION + 1] = {
        [1] = "7b466e9354ba4568b4554ff7f53888c7b10bd1246f8d48cc963ad1e65ca3797c",
    };
    static const char *const names[] = {"../../../samples/clock-1.jpg",
                                        "thumbnail-photo.jpg",
                                        "progressive.jpg",
                                        "orientation-6.jpg",
                                        "panorama.jpg",
                                        "alpha.png",
                                        "16-bit.png",
                                        "white-art.png",
                                        "colour.webp",
                                        "animated-fade.gif",
                                        "lzw.tiff"};
    static const struct ica_crop crops[] = {
        {.short_side = 36, .size = 32},
        {.short_side = 32,
         .size = 32,
         .rule = ICA_RESIZE_STRETCH,
         .filter = ICA_FILTER_BILINEAR,
         .shared_side = 72},
        {.short_side = 32, .size = 32, .rule = ICA_RESIZE_PAD},
    };
    struct ica_sha256 hash;
    char found[ICA_SHA256_TEXT_SIZE];
    ica_sha256_init(&hash);
    for (size_t i = 0; i < ICA_ARRAY_LEN(names); i++) {
        struct test_file file = test_file_read(names[i]);
        for (size_t c = 0; c < 2 * ICA_ARRAY_LEN(crops); c++) {
            const struct ica_decode_request request = {
                .bytes = file.bytes, .size_bytes = file.size, .crop = crops[c / 2], .exact = c % 2};
            hash_model_input(*state, &request, &hash);
        }
        free(file.bytes);
    }
    ica_sha256_text(&hash, found);
    assert_string_equal(found, recorded[ICA_PREPROCESSING_VERSION]);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_all_orientations_look_the_same),
        cmocka_unit_test(test_all_variants_look_right),
        cmocka_unit_test(test_inks_become_colours),
        cmocka_unit_test(test_profile_is_applied),
        cmocka_unit_test(test_colours_given_by_numbers),
        cmocka_unit_test(test_photos_of_200_megapixels_are_not_refused),
        cmocka_unit_test(test_white_art_can_be_seen),
        cmocka_unit_test(test_raw_photos),
        cmocka_unit_test(test_jpeg_xl),
        cmocka_unit_test(test_drawings),
        cmocka_unit_test(test_drawings_with_large_pictures),
        cmocka_unit_test(test_drawings_see_no_files),
        cmocka_unit_test(test_a_dng_in_jpeg_xl_is_refused_by_that_name),
        cmocka_unit_test(test_damage_in_files_for_helpers),
        cmocka_unit_test(test_all_of_a_panorama_is_seen),
        cmocka_unit_test(test_the_header_alone),
        cmocka_unit_test(test_header_facts),
        cmocka_unit_test(test_facts_of_photos),
        cmocka_unit_test(test_metadata_in_windows_1252),
        cmocka_unit_test(test_extreme_shapes),
        cmocka_unit_test(test_no_thumbnail_unless_wanted),
        cmocka_unit_test(test_both_sides_can_be_stretched),
        cmocka_unit_test(test_a_second_model_gets_the_picture_that_it_would_get_alone),
        cmocka_unit_test(test_other_pixels_need_another_version),
        cmocka_unit_test(test_padding_is_srgb_and_upright),
        cmocka_unit_test(test_exact_pixels_are_resized_once),
        cmocka_unit_test(test_refuses_what_is_no_image),
        cmocka_unit_test(test_reads_files_without_their_end),
        cmocka_unit_test(test_refuses_what_is_less_than_half),
        cmocka_unit_test(test_refuses_bombs_by_their_header),
        cmocka_unit_test(test_limits_are_settings),
        cmocka_unit_test(test_exact_pixels_obey_the_limit),
    };
    int failed = cmocka_run_group_tests_name("in this process", tests, set_up, tear_down);
    in_sandbox = true;
    return failed + cmocka_run_group_tests_name("in a sandbox", tests, set_up, tear_down);
}
