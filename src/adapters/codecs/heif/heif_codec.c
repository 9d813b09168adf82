/* SPDX-License-Identifier: Apache-2.0 */
/* HEIC and AVIF through libheif. The file's own rotations, mirrors and crops are applied, so that
 * the picture is upright and its size the displayed one. */
#include "adapters/codecs/heif/heif_codec.h"

#include <stdlib.h>
#include <string.h>

#include <libheif/heif.h>

#include "adapters/codecs/heif/heif_file.h"
#include "base/byte_order.h"
#include "domain/image/exif.h"

/* The library holds a picture twice while it turns or interleaves it, and a tile of a large one, or
 * all of a small one, as it comes out of the decoder. */
#define DECODE_COPIES   2u
#define DECODER_BYTES   2u /* a pixel */
#define MAX_TILE_PIXELS (UINT64_C(1) << 26)

#define MAX_TEXTS          8 /* with a type of content, XMP among them */
#define MAX_EXIF_BYTES     (1u << 20)
#define EXIF_OFFSET_BYTES  4 /* precede the EXIF block: where in it the TIFF structure begins */
#define BRAND_BYTES        4
#define MAJOR_BRAND_OFFSET 8
#define FIRST_BRAND_OFFSET 16 /* of the compatible ones */

static const char *const heic_brands[] = {"heic", "heix", "heim", "heis", "hevc",
                                          "hevx", "mif1", "msf1", NULL};
static const char *const avif_brands[] = {"avif", "avis", NULL};

static bool is_brand(const uint8_t *brand, const char *const *known)
{
    while (*known && memcmp(brand, *known, BRAND_BYTES) != 0) {
        known++;
    }
    return *known != NULL;
}

static bool has_brand(const uint8_t *bytes, size_t size, const char *const *known)
{
    size_t end = size < ICA_CODEC_SNIFF_BYTES ? size : ICA_CODEC_SNIFF_BYTES;
    if (size < FIRST_BRAND_OFFSET || memcmp(bytes + 4, "ftyp", 4) != 0) {
        return false;
    }
    if (is_brand(bytes + MAJOR_BRAND_OFFSET, known)) {
        return true;
    }
    for (size_t at = FIRST_BRAND_OFFSET; at + BRAND_BYTES <= end; at += BRAND_BYTES) {
        if (is_brand(bytes + at, known)) {
            return true;
        }
    }
    return false;
}

static bool sniff(const uint8_t *bytes, size_t size)
{
    return has_brand(bytes, size, avif_brands) || has_brand(bytes, size, heic_brands);
}

/* The date of the EXIF block; its orientation has been applied already. */
static void read_exif(const struct heif_image_handle *image, struct ica_image_info *info)
{
    heif_item_id id;
    if (heif_image_handle_get_list_of_metadata_block_IDs(image, "Exif", &id, 1) != 1) {
        return;
    }
    size_t size = heif_image_handle_get_metadata_size(image, id);
    if (size <= EXIF_OFFSET_BYTES || size > MAX_EXIF_BYTES) {
        return;
    }
    uint8_t *block = malloc(size);
    if (block && heif_image_handle_get_metadata(image, id, block).code == heif_error_Ok) {
        size_t offset = (size_t)ica_big_endian(block, EXIF_OFFSET_BYTES);
        if (offset < size - EXIF_OFFSET_BYTES) {
            ica_exif_read(block + EXIF_OFFSET_BYTES + offset, size - EXIF_OFFSET_BYTES - offset,
                          info);
        }
    }
    free(block);
    info->is_pre_turned |= info->orientation != ICA_ORIENTATION_UPRIGHT;
    info->orientation = ICA_ORIENTATION_UPRIGHT;
}

static void append_xmp(const struct heif_image_handle *image, heif_item_id id,
                       struct ica_buffer *packet)
{
    size_t size = heif_image_handle_get_metadata_size(image, id);
    uint8_t *xmp = size <= packet->max_bytes ? malloc(size + 1) : NULL;
    if (xmp && heif_image_handle_get_metadata(image, id, xmp).code == heif_error_Ok) {
        (void)!ica_buffer_append(packet, xmp, size, NULL);
    }
    free(xmp);
}

static void find_xmp(const uint8_t *bytes, size_t size, struct ica_buffer *packet)
{
    struct ica_heif_file file;
    heif_item_id ids[MAX_TEXTS];
    if (!ica_heif_open(bytes, size, &file, NULL)) {
        int n =
            heif_image_handle_get_list_of_metadata_block_IDs(file.image, "mime", ids, MAX_TEXTS);
        for (int i = 0; i < n && packet->size == 0; i++) {
            const char *type = heif_image_handle_get_metadata_content_type(file.image, ids[i]);
            if (type && strcmp(type, "application/rdf+xml") == 0) {
                append_xmp(file.image, ids[i], packet);
            }
        }
    }
    ica_heif_close(&file);
}

static uint64_t estimate_bytes(const struct heif_image_handle *image, uint64_t pixels)
{
    uint64_t samples = heif_image_handle_has_alpha_channel(image) ? 4 : 3;
    uint64_t sample_bytes = heif_image_handle_get_luma_bits_per_pixel(image) > 8 ? 2 : 1;
    uint64_t tile = pixels < MAX_TILE_PIXELS ? pixels : MAX_TILE_PIXELS;
    return (pixels * DECODE_COPIES * samples + tile * DECODER_BYTES) * sample_bytes;
}

static enum ica_status read_header(const uint8_t *bytes, size_t size, struct ica_image_info *info,
                                   struct ica_error *err)
{
    struct ica_heif_file file;
    enum ica_status status = ica_heif_open(bytes, size, &file, err);
    if (status) {
        goto out;
    }
    int width = heif_image_handle_get_width(file.image);
    int height = heif_image_handle_get_height(file.image);
    if (width <= 0 || height <= 0) {
        status = ica_error_set(err, ICA_ECORRUPT, "The HEIC or AVIF image has invalid dimensions.");
        goto out;
    }
    bool avif = has_brand(bytes, size, avif_brands);
    *info = (struct ica_image_info){.format = avif ? "avif" : "heic",
                                    .foreign = !avif,
                                    .width = (uint32_t)width,
                                    .height = (uint32_t)height,
                                    .orientation = ICA_ORIENTATION_UPRIGHT};
    info->decode_bytes = estimate_bytes(file.image, (uint64_t)width * (uint64_t)height);
    info->is_pre_turned = ica_heif_layout(&file, file.image).orientation > ICA_ORIENTATION_UPRIGHT;
    read_exif(file.image, info);
    if (ica_heif_has_doubtful_thumbnail(bytes, size, &file)) {
        info->facts.traits |= ICA_TRAIT_DOUBTFUL_PREVIEW;
    }
out:
    ica_heif_close(&file);
    return status;
}

static enum ica_status decode(const uint8_t *bytes, size_t size, const struct ica_image_info *info,
                              struct ica_raster_sink *sink, struct ica_error *err)
{
    struct ica_heif_file file;
    (void)info;
    enum ica_status status = ica_heif_open(bytes, size, &file, err);
    if (!status) {
        if (!ica_heif_decode_draft(bytes, size, sink)) {
            status = ica_heif_decode(&file, file.image, sink, err);
        }
        ica_heif_read_profile(file.image, sink);
    }
    ica_heif_close(&file);
    return status;
}

const struct ica_codec ica_heif_codec = {.name = "heif",
                                         .sniff = sniff,
                                         .read_header = read_header,
                                         .find_xmp = find_xmp,
                                         .decode = decode,
                                         .decode_preview = ica_heif_decode_thumbnail};
