/* SPDX-License-Identifier: Apache-2.0 */
/* Decodes a HEIC or AVIF thumbnail in place of the primary image, if both agree in shape,
 * orientation and colour space. Cameras store the primary image as a grid of tiles, so one tile is
 * decoded to detect a stale thumbnail. An untiled image has no part that is cheap to decode. */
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

struct primary {
    const struct ica_image_info *info;
    struct ica_heif_file file;
    struct ica_heif_layout layout;
    bool is_grid;
};

/* Whether a box of image data reaches beyond the file. libheif notices that only when it decodes
 * the missing part. Other boxes do not count, because some phones append data that is not one. */
static bool is_truncated(const uint8_t *bytes, size_t size)
{
    while (size >= LONG_BOX_HEAD) {
        uint64_t length = ica_big_endian(bytes, 4);
        length = length == 1 ? ica_big_endian(bytes + BOX_HEAD, 8) : length;
        if (length < BOX_HEAD || length > size) {
            return length > size && memcmp(bytes + 4, "mdat", 4) == 0;
        }
        bytes += length;
        size -= length;
    }
    return false;
}

/* False if the primary image is transparent, may have been cropped or derived by an editor, or has
 * too few tiles. */
static bool inspect(struct primary *primary)
{
    const struct heif_image_handle *image = primary->file.image;
    const struct heif_image_tiling *tiling = &primary->layout.tiling;
    uint32_t type =
        heif_item_get_item_type(primary->file.context, heif_image_handle_get_item_id(image));
    primary->layout = ica_heif_layout(&primary->file, image);
    primary->is_grid = type == heif_fourcc('g', 'r', 'i', 'd');
    double stored = (double)tiling->image_width * tiling->image_height;
    return !heif_image_handle_has_alpha_channel(image) && stored > 0 &&
           (double)primary->info->width * primary->info->height >= MIN_UNCROPPED * stored &&
           (primary->is_grid
                ? (double)tiling->tile_width * tiling->tile_height * MIN_TILES <= stored
                : type == heif_fourcc('h', 'v', 'c', '1') ||
                      type == heif_fourcc('a', 'v', '0', '1'));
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
        inspect(&primary)) {
        thumbnail = choose(&primary, min_short_side);
    }
    bool is_good = thumbnail && !ica_heif_decode(&primary.file, thumbnail, sink, NULL) &&
                   (!primary.is_grid || matches_tile(&primary, &sink->raster));
    if (is_good) {
        ica_heif_read_profile(primary.file.image, sink);
    }
    heif_image_handle_release(thumbnail);
    ica_heif_close(&primary.file);
    return is_good;
}
