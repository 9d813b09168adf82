/* SPDX-License-Identifier: Apache-2.0 */
/* When an embedded thumbnail stands in for the main image. The files are those of
 * tools/fixtures/make_test_thumbnails.py. */
#include "support/cmocka_all.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/decoding/lcms/lcms_colour.h"
#include "adapters/decoding/local_decoder/local_decoder.h"
#include "base/memory.h"
#include "program/codecs/codecs.h"
#include "support/test_picture.h"

#define SIDE 32

static struct ica_colour *colour;
static struct ica_decoder *decoder;

static const struct ica_decode_request usual = {.crop = {.short_side = SIDE, .size = SIDE}};

static int set_up(void **state)
{
    (void)state;
    const struct ica_decode_limits limits = {ICA_DEFAULT_MAX_PIXELS, ICA_DEFAULT_MAX_DECODE_BYTES};
    return ica_lcms_colour_open(&colour, NULL) ||
           ica_local_decoder_open(&decoder, ica_codecs, ica_n_codecs, colour, &limits, NULL);
}

static int tear_down(void **state)
{
    (void)state;
    ica_decoder_destroy(decoder);
    ica_colour_destroy(colour);
    return 0;
}

static struct ica_decoded decode(const char *name, struct ica_decode_request request)
{
    char path[64];
    (void)snprintf(path, sizeof path, "thumbnail-%s.heic", name);
    struct test_file file = test_file_read(path);
    struct ica_decoded decoded = {0};
    request.bytes = file.bytes;
    request.size_bytes = file.size;
    assert_int_equal(ica_decoder_decode(decoder, &request, &decoded, NULL), ICA_OK);
    free(file.bytes);
    return decoded;
}

static double mean_gap(const struct ica_pixels *a, const struct ica_pixels *b)
{
    size_t n = a->height * ica_pixels_row_bytes(a);
    double gaps = 0;
    for (size_t i = 0; i < n; i++) {
        gaps += abs(a->samples[i] - b->samples[i]);
    }
    return gaps / (double)n;
}

/* Either way the result shows the main image and has its size. */
static bool uses_thumbnail(const char *name, struct ica_decode_request request)
{
    struct ica_decoded decoded = decode(name, request);
    request.main_image_only = true;
    struct ica_decoded whole = decode(name, request);
    assert_false(whole.is_from_preview);
    assert_int_equal(decoded.info.width, whole.info.width);
    assert_int_equal(decoded.info.height, whole.info.height);
    assert_true(mean_gap(&decoded.model, &whole.model) <= (decoded.is_from_preview ? 5 : 0));
    ica_decoded_clear(&decoded);
    ica_decoded_clear(&whole);
    return decoded.is_from_preview;
}

static void test_good_thumbnails_are_used(void **state)
{
    (void)state;
    assert_true(uses_thumbnail("grid", usual));
    assert_true(uses_thumbnail("p3", usual));
}

static void test_grids_in_every_orientation(void **state)
{
    (void)state;
    const char *names[] = {"grid",   "grid-2", "grid-3", "grid-4",
                           "grid-5", "grid-6", "grid-7", "grid-8"};
    for (size_t i = 0; i < ICA_ARRAY_LEN(names); i++) {
        assert_true(uses_thumbnail(names[i], usual));
    }
}

static void test_the_small_and_shifted_thumbnail_of_an_iphone(void **state)
{
    (void)state;
    const struct ica_decode_request request = {.crop = {.short_side = 297, .size = 260},
                                               .thumbnail_side = 320};
    struct ica_decoded decoded = decode("iphone", request);
    assert_true(decoded.is_from_preview);
    ica_decoded_clear(&decoded);
}

/* The main images are shrunk eight times, so all but the 4:4:4 one are decoded as drafts. */
static void test_drafts_look_like_exact_pixels(void **state)
{
    (void)state;
    const char *names[] = {"grid", "grid-5", "grid-709", "grid-444", "grid-ragged"};
    for (size_t i = 0; i < ICA_ARRAY_LEN(names); i++) {
        struct ica_decode_request request = {.crop = usual.crop, .main_image_only = true};
        struct ica_decoded draft = decode(names[i], request);
        request.exact = true;
        struct ica_decoded exact = decode(names[i], request);
        assert_true(mean_gap(&draft.model, &exact.model) < 2);
        ica_decoded_clear(&draft);
        ica_decoded_clear(&exact);
    }
}

static void test_unfit_thumbnails_are_ignored(void **state)
{
    (void)state;
    assert_false(uses_thumbnail("too-small", usual));
    assert_false(uses_thumbnail("other-aspect", usual));
    assert_false(uses_thumbnail("unrotated", usual));
    assert_false(uses_thumbnail("stale", usual));
}

/* An editor may have written these, and kept the thumbnail of the picture before the edit. */
static void test_only_the_thumbnails_of_phones_are_trusted(void **state)
{
    (void)state;
    const char *names[] = {"untiled", "x265", "grid"};
    for (size_t i = 0; i < ICA_ARRAY_LEN(names); i++) {
        bool is_of_phone = strcmp(names[i], "grid") == 0;
        struct ica_decoded decoded = decode(names[i], usual);
        assert_int_equal(decoded.is_from_preview, is_of_phone);
        assert_int_equal(decoded.info.facts.traits, is_of_phone ? 0 : ICA_TRAIT_DOUBTFUL_PREVIEW);
        ica_decoded_clear(&decoded);
    }
}

static void test_requests_that_need_the_main_image(void **state)
{
    (void)state;
    struct ica_decode_request request = usual;
    request.exact = true;
    assert_false(uses_thumbnail("grid", request));
    request = usual;
    request.thumbnail_side = 96;
    assert_true(uses_thumbnail("grid", request));
    request.thumbnail_side = 128;
    assert_false(uses_thumbnail("grid", request));
}

static void test_a_thumbnail_does_not_hide_a_missing_end(void **state)
{
    (void)state;
    struct test_file file = test_file_read("thumbnail-grid.heic");
    struct ica_decode_request request = usual;
    struct ica_decoded decoded = {0};
    /* The file is intact, but its last box claims one byte more. */
    uint8_t *mdat = memmem(file.bytes, file.size, "mdat", 4);
    mdat[-1]++;
    request.bytes = file.bytes;
    request.size_bytes = file.size;
    (void)ica_decoder_decode(decoder, &request, &decoded, NULL);
    assert_false(decoded.is_from_preview);
    ica_decoded_clear(&decoded);
    free(file.bytes);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_good_thumbnails_are_used),
        cmocka_unit_test(test_grids_in_every_orientation),
        cmocka_unit_test(test_the_small_and_shifted_thumbnail_of_an_iphone),
        cmocka_unit_test(test_drafts_look_like_exact_pixels),
        cmocka_unit_test(test_unfit_thumbnails_are_ignored),
        cmocka_unit_test(test_only_the_thumbnails_of_phones_are_trusted),
        cmocka_unit_test(test_requests_that_need_the_main_image),
        cmocka_unit_test(test_a_thumbnail_does_not_hide_a_missing_end),
    };
    return cmocka_run_group_tests(tests, set_up, tear_down);
}
