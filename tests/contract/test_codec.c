/* SPDX-License-Identifier: Apache-2.0 */
/* Contract of the codec port, for every codec and every kind of file it reads. */
#include "support/cmocka_all.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "program/codecs/codecs.h"
#include "support/test_picture.h"

#define WANTED_SHORT_SIDE TEST_PICTURE_HEIGHT
#define GARBAGE_BYTES     200

enum { EXACT = 0, LOSSY = 6, COARSE = 14 };

static const struct sample {
    const char *file;
    const char *codec;
    const char *format;
    enum test_picture_look look;
    int tolerance;
} samples[] = {
    {"colour.jpg", "jpeg", "jpeg", LOOK_COLOUR, LOSSY},
    {"progressive.jpg", "jpeg", "jpeg", LOOK_COLOUR, LOSSY},
    {"grey.jpg", "jpeg", "jpeg", LOOK_GREY, LOSSY},
    {"cmyk.jpg", "jpeg", "jpeg", LOOK_COLOUR, COARSE},
    {"ycck.jpg", "jpeg", "jpeg", LOOK_COLOUR, COARSE},
    {"colour.png", "png", "png", LOOK_COLOUR, EXACT},
    {"16-bit.png", "png", "png", LOOK_COLOUR, EXACT},
    {"interlaced.png", "png", "png", LOOK_COLOUR, EXACT},
    {"palette.png", "png", "png", LOOK_COLOUR, EXACT},
    {"palette-alpha.png", "png", "png", LOOK_ALPHA, 1},
    {"palette-last.png", "png", "png", LOOK_ALPHA, 1},
    {"alpha.png", "png", "png", LOOK_ALPHA, 1},
    {"grey.png", "png", "png", LOOK_GREY, EXACT},
    {"grey-alpha.png", "png", "png", LOOK_GREY_ALPHA, 1},
    {"black-white.png", "png", "png", LOOK_BLACK_WHITE, EXACT},
    {"colour.webp", "webp", "webp", LOOK_COLOUR, LOSSY},
    {"lossless.webp", "webp", "webp", LOOK_COLOUR, EXACT},
    {"alpha.webp", "webp", "webp", LOOK_ALPHA, LOSSY},
    {"animated.webp", "webp", "webp", LOOK_COLOUR, LOSSY},
    {"animated-fade.webp", "webp", "webp", LOOK_COLOUR, EXACT},
    {"colour.gif", "gif", "gif", LOOK_COLOUR, EXACT},
    {"interlaced.gif", "gif", "gif", LOOK_COLOUR, EXACT},
    {"alpha.gif", "gif", "gif", LOOK_CUT_OUT, EXACT},
    {"animated.gif", "gif", "gif", LOOK_COLOUR, EXACT},
    {"no-canvas.gif", "gif", "gif", LOOK_COLOUR, EXACT},
    {"small-canvas.gif", "gif", "gif", LOOK_COLOUR, EXACT},
    {"large-codes.gif", "gif", "gif", LOOK_COLOUR, EXACT},
    {"animated-fade.gif", "gif", "gif", LOOK_COLOUR, EXACT},
    {"colour.tiff", "tiff", "tiff", LOOK_COLOUR, EXACT},
    {"lzw.tiff", "tiff", "tiff", LOOK_COLOUR, EXACT},
    {"alpha.tiff", "tiff", "tiff", LOOK_ALPHA, 1},
    {"grey.tiff", "tiff", "tiff", LOOK_GREY, EXACT},
    {"16-bit.tiff", "tiff", "tiff", LOOK_GREY, EXACT},
    {"palette.tiff", "tiff", "tiff", LOOK_COLOUR, EXACT},
    {"cmyk.tiff", "tiff", "tiff", LOOK_COLOUR, EXACT},
    {"cmyk-16-bit.tiff", "tiff", "tiff", LOOK_COLOUR, EXACT},
    {"extra-channel.tiff", "tiff", "tiff", LOOK_COLOUR, EXACT},
    {"float-tiles.tiff", "tiff", "tiff", LOOK_COLOUR, EXACT},
    {"integers.tiff", "tiff", "tiff", LOOK_COLOUR, EXACT},
    {"small-first.tiff", "tiff", "tiff", LOOK_COLOUR, EXACT},
    {"colour.ppm", "pnm", "pnm", LOOK_COLOUR, EXACT},
    {"12-bit.pgm", "pnm", "pnm", LOOK_GREY, 1},
    {"plain.pgm", "pnm", "pnm", LOOK_GREY, 9},
    {"raw.pbm", "pnm", "pnm", LOOK_BLACK_WHITE, EXACT},
    {"plain.pbm", "pnm", "pnm", LOOK_BLACK_WHITE, EXACT},
    {"palette.bmp", "bmp", "bmp", LOOK_COLOUR, EXACT},
    {"black-white.bmp", "bmp", "bmp", LOOK_BLACK_WHITE, EXACT},
    {"4-bit.bmp", "bmp", "bmp", LOOK_COLOUR, EXACT},
    {"565.bmp", "bmp", "bmp", LOOK_COLOUR, 8},
    {"top-down.bmp", "bmp", "bmp", LOOK_COLOUR, EXACT},
    {"empty-alpha.bmp", "bmp", "bmp", LOOK_COLOUR, EXACT},
    {"alpha.bmp", "bmp", "bmp", LOOK_ALPHA, 1},
    {"rle8.bmp", "bmp", "bmp", LOOK_COLOUR, EXACT},
    {"rle4.bmp", "bmp", "bmp", LOOK_COLOUR, EXACT},
    {"colour.heic", "heif", "heic", LOOK_COLOUR, LOSSY},
    {"two-owners.heic", "heif", "heic", LOOK_ALPHA, LOSSY},
    {"colour.avif", "heif", "avif", LOOK_COLOUR, LOSSY},
    {"alpha.avif", "heif", "avif", LOOK_ALPHA, LOSSY},
    {"colour.jp2", "jp2", "jp2", LOOK_COLOUR, LOSSY},
    {"lossless.jp2", "jp2", "jp2", LOOK_COLOUR, EXACT},
    {"alpha.jp2", "jp2", "jp2", LOOK_ALPHA, 1},
    {"grey.jp2", "jp2", "jp2", LOOK_GREY, EXACT},
    {"cmyk.jp2", "jp2", "jp2", LOOK_COLOUR, EXACT},
    {"bare.j2k", "jp2", "jp2", LOOK_COLOUR, EXACT},
    {"ycc.j2k", "jp2", "jp2", LOOK_COLOUR, LOSSY},
    {"colour.psd", "psd", "psd", LOOK_COLOUR, EXACT},
    {"16-bit.psb", "psd", "psd", LOOK_COLOUR, EXACT},
    {"32-bit.psd", "psd", "psd", LOOK_COLOUR, 1},
    {"alpha.psd", "psd", "psd", LOOK_ALPHA, 1},
    {"selection.psd", "psd", "psd", LOOK_COLOUR, EXACT},
    {"cmyk.psd", "psd", "psd", LOOK_COLOUR, EXACT},
    {"palette.psd", "psd", "psd", LOOK_COLOUR, EXACT},
    {"grey.psd", "psd", "psd", LOOK_GREY, EXACT},
    {"black-white.psd", "psd", "psd", LOOK_BLACK_WHITE, EXACT},
    {"lab.psd", "psd", "psd", LOOK_COLOUR, LOSSY},
};
#define N_SAMPLES (sizeof samples / sizeof *samples)

/* NULL: its library is missing in this build. */
static const struct ica_codec *find_codec(const char *name)
{
    for (size_t i = 0; i < ica_n_codecs; i++) {
        if (strcmp(ica_codecs[i]->name, name) == 0) {
            return ica_codecs[i];
        }
    }
    return NULL;
}

/* Header, then pixels, as the decoder does it. */
static enum ica_status decode(const char *name, const uint8_t *bytes, size_t size,
                              struct ica_image_info *info, struct ica_raster_sink *sink,
                              struct ica_error *err)
{
    const struct ica_codec *codec = find_codec(name);
    if (!codec) {
        return ica_error_set(err, ICA_EUNAVAILABLE, "Not in this build.");
    }
    enum ica_status status = codec->read_header(bytes, size, info, err);
    /* Damage may have changed the size: what the limits would stop is not decoded here either. */
    if (!status && (info->width > 1000 || info->height > 1000)) {
        status = ICA_ETOOLARGE;
    }
    return status ? status : codec->decode(bytes, size, info, sink, err);
}

/* The simplest reading of inks, for comparison; colour conversion is another port's task. */
static void inks_to_rgb(struct ica_pixels *pixels)
{
    size_t n = (size_t)pixels->width * pixels->height;
    for (size_t i = 0; i < n; i++) {
        const uint8_t *ink = pixels->samples + i * ICA_PIXELS_CMYK;
        const int light[] = {255 - ink[0], 255 - ink[1], 255 - ink[2]};
        for (size_t s = 0; s < ICA_PIXELS_RGB; s++) {
            pixels->samples[i * ICA_PIXELS_RGB + s] = (uint8_t)(light[s] * (255 - ink[3]) / 255);
        }
    }
    pixels->layout = ICA_PIXELS_RGB;
}

/* Whether this build of the library can decode the sample; a test of it is left out otherwise. */
static bool is_available(const struct sample *sample, enum ica_status status)
{
    bool optional = !find_codec(sample->codec);
    if (status == ICA_EUNAVAILABLE && optional) {
        print_message("%s: no decoder installed\n", sample->file);
        return false;
    }
    return true;
}

static void test_reads_header_and_pixels(void **state)
{
    (void)state;
    for (size_t i = 0; i < N_SAMPLES; i++) {
        const struct sample *sample = &samples[i];
        struct test_file file = test_file_read(sample->file);
        struct ica_image_info info = {0};
        struct ica_raster_sink sink;
        struct ica_error err = {0};
        ica_raster_sink_init(&sink, WANTED_SHORT_SIDE);
        enum ica_status status = decode(sample->codec, file.bytes, file.size, &info, &sink, &err);
        if (is_available(sample, status)) {
            if (status) {
                fail_msg("%s: %s", sample->file, err.text);
            }
            assert_string_equal(info.format, sample->format);
            assert_int_equal(info.width, TEST_PICTURE_WIDTH);
            assert_int_equal(info.height, TEST_PICTURE_HEIGHT);
            assert_int_equal(info.orientation, ICA_ORIENTATION_UPRIGHT);
            assert_int_equal(sink.raster.width, TEST_PICTURE_WIDTH);
            assert_int_equal(sink.raster.height, TEST_PICTURE_HEIGHT);
            if (sink.raster.layout == ICA_PIXELS_CMYK) {
                inks_to_rgb(&sink.raster);
            }
            test_picture_check(&sink.raster, sample->look, sample->tolerance, sample->file);
        }
        ica_raster_sink_clear(&sink);
        free(file.bytes);
    }
}

static void test_shrinks_while_reading(void **state)
{
    (void)state;
    for (size_t i = 0; i < N_SAMPLES; i++) {
        const struct sample *sample = &samples[i];
        struct test_file file = test_file_read(sample->file);
        struct ica_image_info info = {0};
        struct ica_raster_sink sink;
        ica_raster_sink_init(&sink, TEST_PICTURE_HEIGHT / 4);
        enum ica_status status = decode(sample->codec, file.bytes, file.size, &info, &sink, NULL);
        if (is_available(sample, status)) {
            assert_int_equal(status, ICA_OK);
            assert_int_equal(sink.raster.width, TEST_PICTURE_WIDTH / 4);
            assert_int_equal(sink.raster.height, TEST_PICTURE_HEIGHT / 4);
            if (sink.raster.layout == ICA_PIXELS_CMYK) {
                inks_to_rgb(&sink.raster);
            }
            test_picture_check(&sink.raster, sample->look, sample->tolerance + 2, sample->file);
        }
        ica_raster_sink_clear(&sink);
        free(file.bytes);
    }
}

static void test_each_file_has_one_codec(void **state)
{
    (void)state;
    for (size_t i = 0; i < N_SAMPLES; i++) {
        struct test_file file = test_file_read(samples[i].file);
        size_t sniffed =
            file.size < ICA_CODEC_SNIFF_BYTES ? file.size : (size_t)ICA_CODEC_SNIFF_BYTES;
        for (size_t j = 0; j < ica_n_codecs; j++) {
            bool mine = strcmp(ica_codecs[j]->name, samples[i].codec) == 0;
            assert_int_equal(ica_codecs[j]->sniff(file.bytes, sniffed), mine);
        }
        free(file.bytes);
    }
    for (size_t j = 0; j < ica_n_codecs; j++) {
        assert_false(ica_codecs[j]->sniff((const uint8_t *)"", 0));
        assert_false(ica_codecs[j]->sniff((const uint8_t *)"just a text, with no image in it", 32));
    }
}

/* A prefix of the file in memory of exactly its size. `*incomplete`, if wanted, says whether the
 * codec noticed that there was more. */
static enum ica_status decode_beginning(const struct sample *sample, const struct test_file *file,
                                        size_t size, bool *incomplete, struct ica_error *err)
{
    struct ica_image_info info = {0};
    struct ica_raster_sink sink;
    uint8_t *bytes = malloc(size ? size : 1);
    assert_non_null(bytes);
    memcpy(bytes, file->bytes, size);
    ica_raster_sink_init(&sink, WANTED_SHORT_SIDE);
    enum ica_status status = decode(sample->codec, bytes, size, &info, &sink, err);
    if (incomplete) {
        *incomplete = sink.incomplete;
    }
    ica_raster_sink_clear(&sink);
    free(bytes);
    return status;
}

static enum ica_status decode_prefix(const struct sample *sample, const struct test_file *file,
                                     size_t size, struct ica_error *err)
{
    return decode_beginning(sample, file, size, NULL, err);
}

/* Every cut before the last eighth of a file is noticed; none is more than an error or a note. What
 * may be missing at the end are checksums, end marks and, with some libraries, the last rows; of an
 * animation, the later frames; of a TIFF, the palette, without which the picture is grey, or all
 * but its small version. */
static bool may_be_cut(const struct sample *sample, size_t cut, size_t size)
{
    return cut >= size - size / 8 - 16 || strstr(sample->file, "animated") ||
           strcmp(sample->file, "palette.tiff") == 0 ||
           strcmp(sample->file, "small-first.tiff") == 0;
}

static void test_notices_truncation(void **state)
{
    (void)state;
    for (size_t i = 0; i < N_SAMPLES; i++) {
        struct test_file file = test_file_read(samples[i].file);
        for (size_t size = 0; size < file.size; size++) {
            struct ica_error err = {0};
            bool incomplete = false;
            enum ica_status status = decode_beginning(&samples[i], &file, size, &incomplete, &err);
            if (!status && !incomplete && !may_be_cut(&samples[i], size, file.size)) {
                fail_msg("%s: cut to %zu of %zu bytes and read", samples[i].file, size, file.size);
            }
            assert_true(!status || err.text[0]);
        }
        free(file.bytes);
    }
}

static void test_survives_damage(void **state)
{
    (void)state;
    for (size_t i = 0; i < N_SAMPLES; i++) {
        struct test_file file = test_file_read(samples[i].file);
        uint32_t noise = 12345;
        for (int round = 0; round < 300; round++) {
            struct test_file damaged = {.bytes = malloc(file.size), .size = file.size};
            assert_non_null(damaged.bytes);
            memcpy(damaged.bytes, file.bytes, file.size);
            for (int change = 0; change <= round % 4; change++) {
                noise = noise * 1664525 + 1013904223;
                damaged.bytes[(noise >> 8) % file.size] = (uint8_t)(noise >> 24);
            }
            (void)decode_prefix(&samples[i], &damaged, damaged.size, NULL);
            free(damaged.bytes);
        }
        free(file.bytes);
    }
}

static void test_refuses_garbage_after_the_first_bytes(void **state)
{
    (void)state;
    for (size_t i = 0; i < N_SAMPLES; i++) {
        struct test_file file = test_file_read(samples[i].file);
        struct ica_error err = {0};
        for (size_t at = ICA_CODEC_SNIFF_BYTES; at < file.size; at++) {
            file.bytes[at] = (uint8_t)(at * 151 + 17);
        }
        enum ica_status status = decode_prefix(&samples[i], &file, file.size, &err);
        /* Plain pixels cannot be told from garbage. */
        if (!status && strcmp(samples[i].codec, "bmp") != 0 &&
            strcmp(samples[i].codec, "pnm") != 0) {
            fail_msg("%s: garbage was read", samples[i].file);
        }
        free(file.bytes);
    }
}

static void test_ignores_bytes_after_the_end(void **state)
{
    (void)state;
    for (size_t i = 0; i < N_SAMPLES; i++) {
        struct test_file file = test_file_read(samples[i].file);
        struct ica_error err = {0};
        uint8_t *longer = realloc(file.bytes, file.size + GARBAGE_BYTES);
        assert_non_null(longer);
        memset(longer + file.size, 0xa5, GARBAGE_BYTES);
        file.bytes = longer;
        file.size += GARBAGE_BYTES;
        enum ica_status status = decode_prefix(&samples[i], &file, file.size, &err);
        if (is_available(&samples[i], status) && status) {
            fail_msg("%s: %s", samples[i].file, err.text);
        }
        free(file.bytes);
    }
}

static void test_header_tells_orientation_and_date(void **state)
{
    (void)state;
    static const struct {
        const char *file;
        const char *codec;
        bool upright; /* the library turns by itself */
        bool dated;
    } turned[] = {
        {"orientation-6.jpg", "jpeg", false, true},  {"orientation-6.png", "png", false, true},
        {"orientation-6.webp", "webp", false, true}, {"orientation-6.tiff", "tiff", false, false},
        {"orientation-6.heic", "heif", true, true},  {"orientation-6.jp2", "jp2", false, true},
        {"orientation-6.psd", "psd", false, true},
    };
    for (size_t i = 0; i < sizeof turned / sizeof *turned; i++) {
        const struct ica_codec *codec = find_codec(turned[i].codec);
        if (!codec) {
            continue;
        }
        struct test_file file = test_file_read(turned[i].file);
        struct ica_image_info info = {0};
        assert_int_equal(codec->read_header(file.bytes, file.size, &info, NULL), ICA_OK);
        assert_int_equal(info.orientation, turned[i].upright ? 1 : 6);
        assert_int_equal(info.width, turned[i].upright ? 48 : 32);
        assert_string_equal(info.taken_at, turned[i].dated ? "2021:03:04 05:06:07" : "");
        free(file.bytes);
    }
}

static void test_names_what_it_cannot_read(void **state)
{
    (void)state;
    static const char *const cases[][3] = {{"half-floats.tiff", "tiff", "TIFF"},
                                           {"layers-only.psd", "psd", "no composite image"}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct test_file file = test_file_read(cases[i][0]);
        struct ica_image_info info;
        struct ica_error err = {0};
        assert_int_equal(find_codec(cases[i][1])->read_header(file.bytes, file.size, &info, &err),
                         ICA_EUNAVAILABLE);
        assert_non_null(strstr(err.text, cases[i][2]));
        free(file.bytes);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_reads_header_and_pixels),
        cmocka_unit_test(test_shrinks_while_reading),
        cmocka_unit_test(test_each_file_has_one_codec),
        cmocka_unit_test(test_notices_truncation),
        cmocka_unit_test(test_survives_damage),
        cmocka_unit_test(test_refuses_garbage_after_the_first_bytes),
        cmocka_unit_test(test_ignores_bytes_after_the_end),
        cmocka_unit_test(test_header_tells_orientation_and_date),
        cmocka_unit_test(test_names_what_it_cannot_read),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
