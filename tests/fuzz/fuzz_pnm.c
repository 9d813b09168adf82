/* SPDX-License-Identifier: Apache-2.0 */
/* Fuzz target: PBM, PGM and PPM files. A decoded image has the size in its header, unless it is
 * marked as incomplete. */
#include "adapters/codecs/pnm/pnm_codec.h"
#include "fuzz.h"

#define MAX_PIXELS 4096 /* Larger images add time but no coverage. */

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct ica_image_info info = {0};
    struct ica_raster_sink sink;
    ica_raster_sink_init(&sink, MAX_PIXELS);
    if (!ica_pnm_codec.read_header(data, size, &info, NULL) &&
        (uint64_t)info.width * info.height <= MAX_PIXELS &&
        !ica_pnm_codec.decode(data, size, &info, &sink, NULL)) {
        ica_fuzz_check(sink.raster.width == info.width);
        ica_fuzz_check(sink.incomplete == (sink.raster.height < info.height));
    }
    ica_raster_sink_clear(&sink);
    return 0;
}
