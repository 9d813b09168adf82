/* SPDX-License-Identifier: Apache-2.0 */
/* The table of this build's image codecs, and the extraction of XMP from any of their formats. */
#include "program/codecs/codecs.h"

#include "adapters/codecs/bmp/bmp_codec.h"
#include "adapters/codecs/gif/gif_codec.h"
#include "adapters/codecs/heif/heif_codec.h"
#include "adapters/codecs/jpeg/jpeg_codec.h"
#include "adapters/codecs/jpeg2000/jpeg2000_codec.h"
#include "adapters/codecs/jxl/jxl_codec.h"
#include "adapters/codecs/png/png_codec.h"
#include "adapters/codecs/pnm/pnm_codec.h"
#include "adapters/codecs/psd/psd_codec.h"
#include "adapters/codecs/raw/raw_codec.h"
#include "adapters/codecs/svg/svg_codec.h"
#include "adapters/codecs/tiff/tiff_codec.h"
#include "adapters/codecs/webp/webp_codec.h"
#include "base/memory.h"

const struct ica_codec *const ica_codecs[] = {
    &ica_jpeg_codec,     &ica_png_codec, &ica_webp_codec, &ica_heif_codec,
    &ica_gif_codec,      &ica_raw_codec, &ica_tiff_codec, &ica_bmp_codec,
    &ica_jpeg2000_codec, &ica_psd_codec, &ica_pnm_codec,
#ifdef ICA_WITH_JXL
    &ica_jxl_codec,
#endif
#ifdef ICA_WITH_SVG
    &ica_svg_codec,
#endif
};

const size_t ica_n_codecs = ICA_ARRAY_LEN(ica_codecs);

static const struct ica_codec *find_codec(const uint8_t *bytes, size_t size)
{
    for (size_t i = 0; i < ica_n_codecs; i++) {
        if (ica_codecs[i]->sniff(bytes, size)) {
            return ica_codecs[i];
        }
    }
    return NULL;
}

/* XMP is designed to be found by a byte scan in formats that are not parsed: CR3, RAF, GIF. */
static void scan_for_xmp(const uint8_t *bytes, size_t size, struct ica_buffer *packet)
{
    static const char begin[] = "<x:xmpmeta";
    static const char end[] = "</x:xmpmeta>";
    const uint8_t *first = memmem(bytes, size, begin, strlen(begin));
    const uint8_t *last =
        first ? memmem(first, size - (size_t)(first - bytes), end, strlen(end)) : NULL;
    if (last) {
        (void)!ica_buffer_append(packet, first, (size_t)(last - first) + strlen(end), NULL);
    }
}

/* JPEG XL may compress the XMP packet, so only its decoder can find it. */
static void unwrap_xmp(const struct ica_codec *codec, const uint8_t *bytes, size_t size,
                       struct ica_buffer *packet)
{
    struct ica_image_info info = {0};
    struct ica_inner_file inner = {0};
    const struct ica_codec *inner_codec = codec->unwrap(bytes, size, &info, &inner, NULL)
                                              ? NULL
                                              : find_codec(inner.bytes, inner.size);
    if (inner_codec && inner_codec->find_xmp) {
        inner_codec->find_xmp(inner.bytes, inner.size, packet);
    }
    ica_buffer_clear(&inner.made);
}

void ica_codecs_find_xmp(const uint8_t *bytes, size_t size, struct ica_buffer *packet)
{
    const struct ica_codec *codec = find_codec(bytes, size);
    if (codec && codec->find_xmp) {
        codec->find_xmp(bytes, size, packet);
    }
    if (codec && !packet->size && (codec->unwrap || !codec->find_xmp)) {
        scan_for_xmp(bytes, size, packet);
    }
    if (codec && !packet->size && codec->unwrap && !codec->find_xmp) {
        unwrap_xmp(codec, bytes, size, packet);
    }
}
