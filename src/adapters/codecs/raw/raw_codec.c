/* SPDX-License-Identifier: Apache-2.0 */
/* Prefers a raw file's embedded JPEG, which is what the photographer saw and needs no developing.
 * The LibRaw helper process runs only if that JPEG is small, or only LibRaw can find it. */
#include "adapters/codecs/raw/raw_codec.h"

#include "base/helper.h"
#include "domain/image/exif.h"
#include "domain/image/raw_photo.h"
#include "domain/image/tiff_block.h"

#define TAG_XMP          700
#define FIRST_TRANSPOSED 5 /* EXIF orientations from this one on swap width and height */

static bool sniff(const uint8_t *bytes, size_t size)
{
    struct ica_raw_photo photo;
    return ica_raw_photo_read(bytes, size, &photo);
}

static void swap_dimensions(struct ica_image_info *info)
{
    uint32_t width = info->width;
    info->width = info->height;
    info->height = width;
}

/* If only one of preview and raw image is in portrait format, the preview is already rotated. */
static void use_preview(const struct ica_raw_photo *photo, struct ica_image_info *info,
                        struct ica_inner_file *inner)
{
    inner->bytes = photo->preview.bytes;
    inner->size = photo->preview.size;
    if (info->orientation >= FIRST_TRANSPOSED && photo->width &&
        (photo->width > photo->height) != (photo->preview.width > photo->preview.height)) {
        info->orientation = ICA_ORIENTATION_UPRIGHT;
        info->is_pre_turned = true;
        swap_dimensions(info);
    }
}

/* The helper gives a JPEG with its orientation, or pixels that are upright. */
static void use_helper_output(struct ica_image_info *info, struct ica_inner_file *inner)
{
    static const uint8_t jpeg = 0xff;
    inner->bytes = inner->made.data;
    inner->size = inner->made.size;
    if (inner->size && *inner->bytes != jpeg && info->orientation >= FIRST_TRANSPOSED) {
        swap_dimensions(info);
    }
    info->orientation = 0;
}

static enum ica_status unwrap(const uint8_t *bytes, size_t size, struct ica_image_info *info,
                              struct ica_inner_file *inner, struct ica_error *err)
{
    struct ica_raw_photo photo;
    (void)ica_raw_photo_read(bytes, size, &photo);
    if (photo.has_exif) {
        ica_exif_read(bytes, size, info);
    } else {
        ica_exif_read_cr3(bytes, size, info);
    }
    info->foreign = true;
    if ((uint64_t)photo.width * photo.height >
        (uint64_t)photo.preview.width * photo.preview.height) {
        info->width = photo.width;
        info->height = photo.height;
    }
    if (ica_raw_preview_suffices(photo.preview.width, photo.preview.height)) {
        use_preview(&photo, info, inner);
        return ICA_OK;
    }
    enum ica_status status = ica_helper_run("develop-raw", bytes, size, &inner->made, err);
    if (!status) {
        use_helper_output(info, inner);
    } else if (photo.preview.bytes) {
        use_preview(&photo, info, inner);
        status = ICA_OK;
    } else if (photo.has_jpeg_xl) {
        status = ica_error_set(err, status,
                               "This DNG is compressed with JPEG XL, which is not supported in raw "
                               "photos. Export it as a JPEG, or as a DNG of version 1.4.");
    }
    return status;
}

/* The XMP packet is in the first directory, as in TIFF. */
static void find_xmp(const uint8_t *bytes, size_t size, struct ica_buffer *packet)
{
    struct ica_tiff_block block;
    uint32_t directory;
    if (!ica_tiff_block_open(&block, bytes, size, &directory)) {
        return;
    }
    uint32_t n = ica_tiff_block_entries(&block, directory);
    for (uint32_t i = 0; i < n; i++) {
        struct ica_tiff_entry entry;
        if (ica_tiff_block_entry(&block, directory, i, &entry) && entry.tag == TAG_XMP &&
            (entry.type == ICA_TIFF_BYTE || entry.type == ICA_TIFF_UNDEFINED)) {
            (void)!ica_buffer_append(packet, bytes + entry.value, entry.count, NULL);
            return;
        }
    }
}

const struct ica_codec ica_raw_codec = {
    .name = "raw", .sniff = sniff, .find_xmp = find_xmp, .unwrap = unwrap};
