/* SPDX-License-Identifier: Apache-2.0 */
/* Fuzz target: JPEG files at 1/8 and 1/4 scale, and their previews. Whatever the codec's own
 * entropy decoder accepts at 1/8 has the pixels that libjpeg-turbo gives. */
#include "../support/test_jpeg.h"
#include "adapters/codecs/jpeg/jpeg_codec.h"
#include "adapters/codecs/jpeg/jpeg_reader.h"
#include "fuzz.h"

#define MAX_PIXELS (1U << 15) /* Larger images add time but no coverage. */
#define SHORT_SIDE 8

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct ica_image_info info = {0};
    if (!ica_jpeg_codec.sniff(data, size) || ica_jpeg_read_header(data, size, &info, NULL) ||
        (uint64_t)info.width * info.height > MAX_PIXELS) {
        return 0;
    }
    struct ica_raster_sink sink;
    ica_raster_sink_init(&sink, UINT32_MAX);
    if (!ica_jpeg_read_pixels(data, size, (struct ica_jpeg_extent){0}, &sink, NULL)) {
        struct test_jpeg test;
        test_jpeg_compare(&test, data, size, &sink.raster);
        ica_fuzz_check(!test.took_shortcut || test.is_equal);
    }
    ica_raster_sink_clear(&sink);
    ica_raster_sink_init(&sink, UINT32_MAX);
    uint32_t shorter = info.width < info.height ? info.width : info.height;
    const struct ica_jpeg_extent quarter = {.short_side = shorter / 4, .is_preview = true};
    if (!ica_jpeg_read_pixels(data, size, quarter, &sink, NULL)) {
        ica_fuzz_check(sink.raster.samples);
    }
    ica_raster_sink_clear(&sink);
    ica_raster_sink_init(&sink, SHORT_SIDE);
    if (ica_jpeg_codec.decode_preview(data, size, &info, 1, &sink)) {
        ica_fuzz_check(sink.raster.samples && !sink.incomplete);
    }
    ica_raster_sink_clear(&sink);
    return 0;
}
