/* SPDX-License-Identifier: Apache-2.0 */
/* Grey PNGs of every depth, interlaced or not, with and without a level that is transparent. */
#include "support/cmocka_all.h"

#include <spng.h>
#include <stdlib.h>

#include "adapters/codecs/png/png_codec.h"

#define WIDTH     61 /* no whole number of bytes in any depth below 8 */
#define HEIGHT    9
#define ROW_BYTES (WIDTH * 2)
#define NO_LEVEL  (-1)

static uint32_t level_at(uint32_t x, uint32_t y, unsigned depth)
{
    return (x * 7919 + y * 104729) % (1u << depth);
}

/* The picture as the library takes it: samples of 16 bits as this machine has them. */
static void draw(unsigned depth, uint8_t *bytes, size_t row_bytes)
{
    for (uint32_t y = 0; y < HEIGHT; y++, bytes += row_bytes) {
        for (uint32_t x = 0; x < WIDTH; x++) {
            uint32_t level = level_at(x, y, depth);
            if (depth == 16) {
                uint16_t sample = (uint16_t)level;
                memcpy(bytes + x * 2, &sample, 2);
            } else {
                uint32_t bit = x * depth;
                bytes[bit / 8] |= (uint8_t)(level << (8 - depth - bit % 8));
            }
        }
    }
}

static uint8_t *encode(unsigned depth, bool interlaced, int transparent, size_t *size)
{
    struct spng_ihdr header = {.width = WIDTH, .height = HEIGHT, .bit_depth = (uint8_t)depth};
    struct spng_trns trns = {.gray = (uint16_t)transparent};
    uint8_t image[ROW_BYTES * HEIGHT] = {0};
    size_t row_bytes = (WIDTH * depth + 7) / 8;
    int code = 0;
    draw(depth, image, row_bytes);
    header.interlace_method = interlaced ? SPNG_INTERLACE_ADAM7 : SPNG_INTERLACE_NONE;
    spng_ctx *png = spng_ctx_new(SPNG_CTX_ENCODER);
    assert_int_equal(spng_set_option(png, SPNG_ENCODE_TO_BUFFER, 1), 0);
    assert_int_equal(spng_set_ihdr(png, &header), 0);
    if (transparent != NO_LEVEL) {
        assert_int_equal(spng_set_trns(png, &trns), 0);
    }
    assert_int_equal(
        spng_encode_image(png, image, row_bytes * HEIGHT, SPNG_FMT_PNG, SPNG_ENCODE_FINALIZE), 0);
    uint8_t *bytes = spng_get_png_buffer(png, size, &code);
    assert_int_equal(code, 0);
    spng_ctx_free(png);
    return bytes;
}

static void check(unsigned depth, bool interlaced, int transparent)
{
    size_t size;
    uint8_t *bytes = encode(depth, interlaced, transparent, &size);
    struct ica_image_info info = {0};
    struct ica_raster_sink sink;
    struct ica_error err = {0};
    ica_raster_sink_init(&sink, HEIGHT);
    assert_int_equal(ica_png_codec.read_header(bytes, size, &info, &err), ICA_OK);
    if (ica_png_codec.decode(bytes, size, &info, &sink, &err)) {
        fail_msg("%u bits: %s", depth, err.text);
    }
    const uint8_t *seen = sink.raster.samples;
    for (uint32_t y = 0; y < HEIGHT; y++) {
        for (uint32_t x = 0; x < WIDTH; x++) {
            uint32_t level = level_at(x, y, depth);
            uint32_t shade = depth == 16 ? level >> 8 : level * 255 / ((1u << depth) - 1);
            uint32_t wanted = (int)level == transparent ? 255 : shade;
            for (int s = 0; s < ICA_PIXELS_RGB; s++, seen++) {
                if (*seen != wanted) {
                    fail_msg("%u bits, interlaced %d, %d transparent: %u at (%u, %u), not %u",
                             depth, interlaced, transparent, *seen, x, y, wanted);
                }
            }
        }
    }
    ica_raster_sink_clear(&sink);
    free(bytes);
}

static void test_every_depth(void **state)
{
    (void)state;
    for (unsigned depth = 1; depth <= 16; depth *= 2) {
        for (int interlaced = 0; interlaced < 2; interlaced++) {
            check(depth, interlaced, NO_LEVEL);
            check(depth, interlaced, 1);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_every_depth)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
