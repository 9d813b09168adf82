/* SPDX-License-Identifier: Apache-2.0 */
/* Decodes a HEIC's thumbnail in place of the primary image. An editor may keep the old thumbnail,
 * and only decoding the whole image would show that. So it is used only in files as phones write
 * them: a grid of tiles, which no desktop editor has encoded again. Both images must also agree in
 * shape, orientation, colour space, and the content of one tile. */
#include "adapters/codecs/heif/heif_file.h"

#include <string.h>

#include <libheif/heif_items.h>

#include "base/byte_order.h"
#include "domain/image/embedded_preview.h"

#define MAX_THUMBNAILS 8
#define MIN_TILES      6    /* Checking one of fewer tiles saves too little time. */
#define MIN_UNCROPPED  0.99 /* fraction of pixels that a crop must keep; encoders crop padding */

#define BOX_HEAD      8  /* bytes: size and type */
#define LONG_BOX_HEAD 16 /* a size of 1 says that the real one follows, in 64 bits */

/* The box "hvcC" (ISO/IEC 14496-15) repeats flags of HEVC's profile this far after its type. */
#define HEVC_FLAGS_OFFSET  10
#define PROGRESSIVE_SOURCE 0x80
#define NON_PACKED         0x20

struct box {
    const uint8_t *bytes; /* NULL if there is none */
    uint64_t size;        /* as it claims */
    size_t available;     /* bytes from its start to the end of the file */
};

struct primary {
    const struct ica_image_info *info;
    struct ica_heif_file file;
    struct ica_heif_layout layout;
};

/* The first box of this type at the top level. */
static struct box find_box(const uint8_t *bytes, size_t size, const char *type)
{
    while (size >= LONG_BOX_HEAD) {
        uint64_t length = ica_big_endian(bytes, 4);
        length = length == 1 ? ica_big_endian(bytes + BOX_HEAD, 8) : length;
        if (memcmp(bytes + 4, type, 4) == 0) {
            return (struct box){bytes, length, size};
        }
        if (length < BOX_HEAD || length > size) {
            break;
        }
        bytes += length;
        size -= length;
    }
    return (struct box){0};
}

/* Whether a box of image data reaches beyond the file. libheif notices that only when it decodes
 * the missing part. Other boxes do not count, because some phones append data that is not one. */
static bool is_truncated(const uint8_t *bytes, size_t size)
{
    struct box data = find_box(bytes, size, "mdat");
    while (data.size >= BOX_HEAD && data.size <= data.available) {
        data = find_box(data.bytes + data.size, data.available - data.size, "mdat");
    }
    return data.size > data.available;
}

/* Editors write HEIC through libheif and x265, which sets PROGRESSIVE_SOURCE without NON_PACKED.
 * The encoders in Apple's, Samsung's and Xiaomi's phones set both or neither. libheif does not tell
 * these flags. */
static bool is_encoded_by_phone(const uint8_t *bytes, size_t size)
{
    const struct box meta = find_box(bytes, size, "meta");
    bool is_hevc = false;
    for (size_t at = 0; meta.size <= meta.available && at + HEVC_FLAGS_OFFSET < meta.size; at++) {
        if (memcmp(meta.bytes + at, "hvcC", 4) == 0) {
            uint8_t flags = meta.bytes[at + HEVC_FLAGS_OFFSET];
            if ((flags & (PROGRESSIVE_SOURCE | NON_PACKED)) == PROGRESSIVE_SOURCE) {
                return false;
            }
            is_hevc = true;
        }
    }
    return is_hevc;
}

bool ica_heif_has_doubtful_thumbnail(const uint8_t *bytes, size_t size,
                                     const struct ica_heif_file *file)
{
    uint32_t type =
        heif_item_get_item_type(file->context, heif_image_handle_get_item_id(file->image));
    return heif_image_handle_get_number_of_thumbnails(file->image) > 0 &&
           (type != heif_fourcc('g', 'r', 'i', 'd') || !is_encoded_by_phone(bytes, size));
}

/* False if the primary image is transparent, may have been cropped by an editor, or has too few
 * tiles. */
static bool inspect(struct primary *primary)
{
    const struct heif_image_handle *image = primary->file.image;
    const struct heif_image_tiling *tiling = &primary->layout.tiling;
    primary->layout = ica_heif_layout(&primary->file, image);
    double stored = (double)tiling->image_width * tiling->image_height;
    return !heif_image_handle_has_alpha_channel(image) && stored > 0 &&
           (double)primary->info->width * primary->info->height >= MIN_UNCROPPED * stored &&
           (double)tiling->tile_width * tiling->tile_height * MIN_TILES <= stored;
}

/* A thumbnail that names no colour space is in that of its image. The bit depth tells an SDR
 * thumbnail from an HDR image. */
static bool has_same_colours(const struct heif_image_handle *thumbnail,
                             const struct heif_image_handle *image)
{
    struct ica_raster_sink own;
    struct ica_raster_sink wanted;
    ica_raster_sink_init(&own, 1);
    ica_raster_sink_init(&wanted, 1);
    ica_heif_read_profile(thumbnail, &own);
    ica_heif_read_profile(image, &wanted);
    bool is_same = heif_image_handle_get_color_profile_type(thumbnail) ==
                       heif_color_profile_type_not_present ||
                   (own.icc_bytes == wanted.icc_bytes &&
                    (!own.icc || memcmp(own.icc, wanted.icc, own.icc_bytes) == 0));
    ica_raster_sink_clear(&own);
    ica_raster_sink_clear(&wanted);
    return is_same && heif_image_handle_get_luma_bits_per_pixel(thumbnail) ==
                          heif_image_handle_get_luma_bits_per_pixel(image);
}

static bool fits(const struct primary *primary, const struct heif_image_handle *thumbnail,
                 uint32_t min_short_side)
{
    return ica_preview_fits((uint32_t)heif_image_handle_get_width(thumbnail),
                            (uint32_t)heif_image_handle_get_height(thumbnail), primary->info,
                            min_short_side) &&
           ica_heif_layout(&primary->file, thumbnail).orientation == primary->layout.orientation &&
           !heif_image_handle_has_alpha_channel(thumbnail) &&
           has_same_colours(thumbnail, primary->file.image);
}

/* The largest thumbnail that fits, so that all requests see the same one. To be released; NULL if
 * there is none. */
static struct heif_image_handle *choose(const struct primary *primary, uint32_t min_short_side)
{
    heif_item_id ids[MAX_THUMBNAILS];
    struct heif_image_handle *best = NULL;
    int n = heif_image_handle_get_list_of_thumbnail_IDs(primary->file.image, ids, MAX_THUMBNAILS);
    for (int i = 0; i < n; i++) {
        struct heif_image_handle *thumbnail = NULL;
        if (heif_image_handle_get_thumbnail(primary->file.image, ids[i], &thumbnail).code ==
                heif_error_Ok &&
            fits(primary, thumbnail, min_short_side) &&
            (!best || heif_image_handle_get_width(thumbnail) > heif_image_handle_get_width(best))) {
            heif_image_handle_release(best);
            best = thumbnail;
        } else {
            heif_image_handle_release(thumbnail);
        }
    }
    return best;
}

/* Whether the tile at the centre, where the subject usually is, looks as `thumbnail` does there. */
static bool matches_tile(const struct primary *primary, const struct ica_pixels *thumbnail)
{
    const struct heif_image_tiling *tiling = &primary->layout.tiling;
    uint32_t column = (tiling->image_width - 1) / 2 / tiling->tile_width;
    uint32_t row = (tiling->image_height - 1) / 2 / tiling->tile_height;
    const struct ica_heif_tile centre = {.column = column, .row = row, .width = tiling->tile_width};
    struct ica_pixels tile = {0};
    const struct ica_image_part part = {.pixels = &tile,
                                        .left = column * tiling->tile_width,
                                        .top = row * tiling->tile_height,
                                        .image_width = tiling->image_width,
                                        .image_height = tiling->image_height,
                                        .orientation = primary->layout.orientation};
    bool matches =
        !ica_pixels_init(&tile, tiling->tile_width, tiling->tile_height, ICA_PIXELS_RGB, NULL) &&
        !ica_heif_decode_tile(primary->file.image, centre, &tile, NULL) &&
        ica_preview_shows(thumbnail, &part);
    ica_pixels_clear(&tile);
    return matches;
}

bool ica_heif_decode_thumbnail(const uint8_t *bytes, size_t size, const struct ica_image_info *info,
                               uint32_t min_short_side, struct ica_raster_sink *sink)
{
    struct primary primary = {.info = info};
    struct heif_image_handle *thumbnail = NULL;
    if (!is_truncated(bytes, size) && !ica_heif_open(bytes, size, &primary.file, NULL) &&
        !ica_heif_has_doubtful_thumbnail(bytes, size, &primary.file) && inspect(&primary)) {
        thumbnail = choose(&primary, min_short_side);
    }
    bool is_good = thumbnail && !ica_heif_decode(&primary.file, thumbnail, sink, NULL) &&
                   matches_tile(&primary, &sink->raster);
    if (is_good) {
        ica_heif_read_profile(primary.file.image, sink);
    }
    heif_image_handle_release(thumbnail);
    ica_heif_close(&primary.file);
    return is_good;
}
