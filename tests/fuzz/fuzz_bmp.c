/* SPDX-License-Identifier: Apache-2.0 */
/* Fuzz target: BMP files. A decoded image has the size in its header; a truncated file gives its
 * upper or lower part. */
#include "adapters/codecs/bmp/bmp_codec.h"
#include "fuzz.h"

#define MAX_PIXELS (1u << 12) /* Larger images add time but no coverage. */
#define SHORT_SIDE 8

static void decode(const uint8_t *data, size_t size, const struct ica_image_info *info)
{
    struct ica_raster_sink sink;
    ica_raster_sink_init(&sink, SHORT_SIDE);
    if (ica_bmp_codec.decode(data, size, info, &sink, NULL) == ICA_OK) {
        ica_fuzz_check(sink.width == info->width);
        ica_fuzz_check(sink.incomplete ? sink.height < info->height : sink.height == info->height);
        ica_fuzz_check(sink.raster.samples && sink.raster.width && sink.raster.height);
    }
    ica_raster_sink_clear(&sink);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct ica_image_info info = {0};
    if (ica_bmp_codec.sniff(data, size) &&
        ica_bmp_codec.read_header(data, size, &info, NULL) == ICA_OK) {
        ica_fuzz_check(info.width && info.height);
        if ((uint64_t)info.width * info.height <= MAX_PIXELS) {
            decode(data, size, &info);
        }
    }
    return 0;
}
