/* SPDX-License-Identifier: Apache-2.0 */
/* Fuzz target: distinguishing raw photos from TIFF files, locating their previews, and detecting
 * SVG. */
#include <stdint.h>
#include <stdlib.h>

#include "adapters/codecs/svg/svg_codec.h"
#include "domain/image/raw_photo.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct ica_raw_photo photo;
    if (ica_raw_photo_read(data, size, &photo) && photo.preview.bytes) {
        size_t begin = (size_t)(photo.preview.bytes - data);
        if (begin >= size || photo.preview.size > size - begin || photo.preview.width == 0) {
            abort();
        }
    }
    (void)ica_svg_codec.sniff(data, size);
    return 0;
}
