/* SPDX-License-Identifier: Apache-2.0 */
/* JPEG 2000 through OpenJPEG, which gives the picture whole, but at a half, a quarter, ... of its
 * size if that is enough: then it does not even look at the rest. */
#include "adapters/codecs/jpeg2000/jpeg2000_codec.h"

#include "adapters/codecs/jpeg2000/jpeg2000_memory.h"
#include "adapters/codecs/jpeg2000/jpeg2000_rows.h"
#include "domain/image/exif.h"

#define SAMPLE_BYTES 4u /* of the result */
#define PIXEL_BYTES  2u /* beside it, while it is decoded */

static bool sniff(const uint8_t *bytes, size_t size)
{
    return ica_jpeg2000_is_boxed(bytes, size) || ica_jpeg2000_is_bare(bytes, size);
}

/* How often all planes can be halved. */
static unsigned count_halvings(opj_codec_t *codec, uint32_t n_planes)
{
    unsigned least = 0;
    opj_codestream_info_v2_t *facts = opj_get_cstr_info(codec);
    const opj_tccp_info_t *planes = facts ? facts->m_default_tile_info.tccp_info : NULL;
    for (uint32_t i = 0; planes && i < n_planes; i++) {
        unsigned halvings = planes[i].numresolutions > 0 ? planes[i].numresolutions - 1 : 0;
        least = i == 0 || halvings < least ? halvings : least;
    }
    opj_destroy_cstr_info(&facts);
    return least;
}

static enum ica_status read_header(const uint8_t *bytes, size_t size, struct ica_image_info *info,
                                   struct ica_error *err)
{
    struct ica_jpeg2000_file file = {0};
    enum ica_status status = ica_jpeg2000_open(&file, bytes, size, err);
    if (!status) {
        status = ica_jpeg2000_check(file.image, err);
    }
    if (!status) {
        const opj_image_comp_t *plane = &file.image->comps[0];
        uint64_t pixels = (uint64_t)plane->w * plane->h;
        size_t length = 0;
        const uint8_t *exif = ica_jpeg2000_exif(bytes, size, &length);
        *info = (struct ica_image_info){
            .format = ica_jpeg2000_codec.name,
            .foreign = true,
            .width = plane->w,
            .height = plane->h,
            .orientation = ICA_ORIENTATION_UPRIGHT,
            .halvings = count_halvings(file.codec, file.image->numcomps),
            .decode_bytes = pixels * (file.image->numcomps * SAMPLE_BYTES + PIXEL_BYTES),
        };
        if (exif) {
            ica_exif_read(exif, length, info);
        }
    }
    ica_jpeg2000_close(&file);
    return status;
}

static void find_xmp(const uint8_t *bytes, size_t size, struct ica_buffer *packet)
{
    size_t length = 0;
    const uint8_t *xmp = ica_jpeg2000_xmp(bytes, size, &length);
    if (xmp) {
        (void)!ica_buffer_append(packet, xmp, length, NULL);
    }
}

static enum ica_status decode(const uint8_t *bytes, size_t size, const struct ica_image_info *info,
                              struct ica_raster_sink *sink, struct ica_error *err)
{
    struct ica_jpeg2000_file file = {0};
    enum ica_status status = ica_jpeg2000_open(&file, bytes, size, err);
    if (status) {
        goto out;
    }
    uint32_t factor = ica_shrink_factor(info->width, info->height, sink->wanted_short_side);
    if (!opj_set_decoded_resolution_factor(file.codec, ica_halvings(factor, info->halvings)) ||
        !opj_decode(file.codec, file.stream, file.image)) {
        status = ica_error_set(err, ICA_ECORRUPT, "The JPEG 2000 data is damaged or ends early.");
        goto out;
    }
    status = ica_jpeg2000_put_rows(file.image, sink, err);
    if (!status && (ica_jpeg2000_is_complete(bytes, size) || !ica_raster_sink_end_early(sink))) {
        status = ica_raster_sink_end(sink, err);
    }
out:
    ica_jpeg2000_close(&file);
    return status;
}

const struct ica_codec ica_jpeg2000_codec = {.name = "jp2",
                                             .sniff = sniff,
                                             .read_header = read_header,
                                             .find_xmp = find_xmp,
                                             .decode = decode};
