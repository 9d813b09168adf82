/* SPDX-License-Identifier: Apache-2.0 */
/* Decodes HEIC and AVIF files with libheif, whole or one row of tiles at a time. */
#include "adapters/codecs/heif/heif_file.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include <libheif/heif_properties.h>

#include "adapters/codecs/heif/heif_draft.h"
#include "base/log.h"
#include "base/memory.h"
#include "domain/image/cicp_profile.h"
#include "domain/image/pixels.h"

#define MAX_DECODING_THREADS 0 /* decode on the calling thread: callers bring the parallelism */
#define MIN_DRAFT_SHRINK     3 /* least downscaling at which loop filters are skipped */
#define MAX_TRANSFORMATIONS  8 /* files have a crop, a rotation and a mirror at most */

static enum ica_status fail(struct heif_error error, struct ica_error *err)
{
    ica_log(ICA_LOG_DEBUG, "heif", "%s", error.message);
    /* libheif skips the items of types that it does not know, and misses them later. */
    bool lacks_item = error.subcode == heif_suberror_Nonexisting_item_referenced ||
                      error.subcode == heif_suberror_Missing_grid_images;
    switch (lacks_item ? heif_error_Unsupported_feature : error.code) {
    case heif_error_Memory_allocation_error:
        return error.subcode == heif_suberror_Security_limit_exceeded
                   ? ica_error_set(err, ICA_ETOOLARGE,
                                   "The image exceeds the HEIF library's limits.")
                   : ica_error_nomem(err, "a HEIC or AVIF image");
    case heif_error_Plugin_loading_error:
        return ica_error_set(
            err, ICA_EUNAVAILABLE,
            "The HEIF image has an unsupported compression; HEVC, AV1 and JPEG are read.");
    case heif_error_Unsupported_filetype:
    case heif_error_Unsupported_feature:
        return ica_error_set(err, ICA_EUNAVAILABLE, "This kind of HEIF image is unsupported (%s).",
                             error.message);
    default:
        return ica_error_set(err, ICA_ECORRUPT, "The HEIC or AVIF file is damaged or truncated.");
    }
}

/* Without the plugin, drafts fail and pictures are decoded as usual. */
static void init_library(void)
{
    (void)heif_init(NULL);
    (void)heif_register_decoder_plugin(&ica_heif_draft_plugin);
}

void ica_heif_close(struct ica_heif_file *file)
{
    heif_image_handle_release(file->image);
    heif_context_free(file->context);
}

enum ica_status ica_heif_open(const uint8_t *bytes, size_t size, struct ica_heif_file *file,
                              struct ica_error *err)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    (void)pthread_once(&once, init_library);
    *file = (struct ica_heif_file){.context = heif_context_alloc()};
    if (!file->context) {
        return ica_error_nomem(err, "a HEIC or AVIF image");
    }
    heif_context_set_max_decoding_threads(file->context, MAX_DECODING_THREADS);
    struct heif_error error =
        heif_context_read_from_memory_without_copy(file->context, bytes, size, NULL);
    if (error.code == heif_error_Ok) {
        error = heif_context_get_primary_image_handle(file->context, &file->image);
    }
    return error.code == heif_error_Ok ? ICA_OK : fail(error, err);
}

/* Make an ICC profile from an nclx colour description, which libheif does not apply. */
static void profile_from_nclx(const struct heif_image_handle *image, struct ica_raster_sink *sink)
{
    uint8_t icc[ICA_NUMBERED_PROFILE_BYTES];
    struct heif_color_profile_nclx *numbers = NULL;
    if (heif_image_handle_get_nclx_color_profile(image, &numbers).code == heif_error_Ok &&
        ica_numbered_profile(numbers->color_primaries, numbers->transfer_characteristics, icc)) {
        ica_raster_sink_profile(sink, icc, sizeof icc);
    }
    heif_nclx_color_profile_free(numbers);
}

void ica_heif_read_profile(const struct heif_image_handle *image, struct ica_raster_sink *sink)
{
    size_t size = heif_image_handle_get_raw_color_profile_size(image);
    if (size == 0) {
        profile_from_nclx(image, sink);
        return;
    }
    if (size > ICA_MAX_ICC_BYTES) {
        return;
    }
    uint8_t *icc = malloc(size);
    if (icc && heif_image_handle_get_raw_color_profile(image, icc).code == heif_error_Ok) {
        ica_raster_sink_profile(sink, icc, size);
    }
    free(icc);
}

static enum ica_status put_rows(const struct heif_image *image, bool transparent,
                                bool premultiplied, struct ica_raster_sink *sink,
                                struct ica_error *err)
{
    int stride = 0;
    int width = heif_image_get_width(image, heif_channel_interleaved);
    int height = heif_image_get_height(image, heif_channel_interleaved);
    const uint8_t *rows = heif_image_get_plane_readonly(image, heif_channel_interleaved, &stride);
    if (!rows || width <= 0 || height <= 0) {
        return ica_error_set(err, ICA_ECORRUPT, "The HEIC or AVIF image has no pixels.");
    }
    enum ica_status status =
        ica_raster_sink_begin_rgba(sink, (uint32_t)width, (uint32_t)height, transparent, err);
    if (status) {
        return status;
    }
    for (int y = 0; y < height; y++, rows += stride) {
        if (transparent) {
            ica_raster_sink_rgba_row(sink, rows, premultiplied);
        } else {
            ica_raster_sink_row(sink, rows);
        }
    }
    return ica_raster_sink_end(sink, err);
}

struct ica_heif_layout ica_heif_layout(const struct ica_heif_file *file,
                                       const struct heif_image_handle *image)
{
    /* EXIF orientations, indexed by a left-right mirror and the anticlockwise quarter turns after
     * it. */
    static const unsigned orientations[2][4] = {{1, 8, 3, 6}, {2, 5, 4, 7}};
    bool is_mirrored = false;
    int quarters = 0;
    struct ica_heif_layout layout = {0};
    heif_property_id steps[MAX_TRANSFORMATIONS];
    heif_item_id id = heif_image_handle_get_item_id(image);
    int n = heif_item_get_transformation_properties(file->context, id, steps, MAX_TRANSFORMATIONS);
    for (int i = 0; i < n; i++) {
        enum heif_item_property_type type =
            heif_item_get_property_type(file->context, id, steps[i]);
        if (type == heif_item_property_type_transform_rotation) {
            quarters +=
                heif_item_get_property_transform_rotation_ccw(file->context, id, steps[i]) / 90;
        } else if (type == heif_item_property_type_transform_mirror) {
            bool is_left_right =
                heif_item_get_property_transform_mirror(file->context, id, steps[i]) ==
                heif_transform_mirror_direction_horizontal;
            is_mirrored = !is_mirrored;
            quarters = (is_left_right ? 4 : 6) - quarters % 4;
        } else {
            layout.is_cropped = true;
        }
    }
    layout.orientation = orientations[is_mirrored][quarters % 4];
    struct heif_image_tiling tiling;
    /* The limits were checked against the declared size, so the grid must have that one. */
    if (heif_image_handle_get_image_tiling(image, 0, &tiling).code == heif_error_Ok &&
        tiling.image_width == (uint32_t)heif_image_handle_get_ispe_width(image) &&
        tiling.image_height == (uint32_t)heif_image_handle_get_ispe_height(image) &&
        tiling.tile_width > 0 && tiling.tile_width <= tiling.image_width &&
        tiling.tile_height > 0 && tiling.tile_height <= tiling.image_height &&
        tiling.num_columns == (tiling.image_width - 1) / tiling.tile_width + 1 &&
        tiling.num_rows == (tiling.image_height - 1) / tiling.tile_height + 1) {
        layout.tiling = tiling;
    }
    return layout;
}

static struct heif_decoding_options *new_options(void)
{
    struct heif_decoding_options *options = heif_decoding_options_alloc();
    if (options) {
        options->convert_hdr_to_8bit = 1;
        options->strict_decoding = 1;
        options->autocorrect_broken_input = 1;
        options->output_image_nclx_profile_passthrough = 1; /* the sink gets the profile */
    }
    return options;
}

static enum ica_status decode_at_once(const struct heif_image_handle *handle,
                                      struct ica_raster_sink *sink, struct ica_error *err)
{
    struct heif_image *image = NULL;
    struct heif_decoding_options *options = new_options();
    if (!options) {
        return ica_error_nomem(err, "a HEIC or AVIF image");
    }
    bool transparent = heif_image_handle_has_alpha_channel(handle);
    struct heif_error error = heif_decode_image(
        handle, &image, heif_colorspace_RGB,
        transparent ? heif_chroma_interleaved_RGBA : heif_chroma_interleaved_RGB, options);
    enum ica_status status =
        error.code == heif_error_Ok
            ? put_rows(image, transparent, heif_image_handle_is_premultiplied_alpha(handle), sink,
                       err)
            : fail(error, err);
    heif_image_release(image);
    heif_decoding_options_free(options);
    return status;
}

static bool paste(const struct heif_image *tile, size_t width, struct ica_pixels *strip,
                  size_t left)
{
    size_t stride = 0;
    const uint8_t *rows = heif_image_get_plane_readonly2(tile, heif_channel_interleaved, &stride);
    bool fits = rows && heif_image_get_width(tile, heif_channel_interleaved) >= (int64_t)width &&
                heif_image_get_height(tile, heif_channel_interleaved) >= (int64_t)strip->height;
    for (uint32_t y = 0; fits && y < strip->height; y++) {
        memcpy(ica_pixels_row(strip, y) + left * ICA_PIXELS_RGB, rows + y * stride,
               width * ICA_PIXELS_RGB);
    }
    return fits;
}

enum ica_status ica_heif_decode_tile(const struct heif_image_handle *image,
                                     struct ica_heif_tile tile, struct ica_pixels *strip,
                                     struct ica_error *err)
{
    struct heif_image *pixels = NULL;
    struct heif_decoding_options *options = new_options();
    if (!options) {
        return ica_error_nomem(err, "a HEIC or AVIF image");
    }
    options->ignore_transformations = 1;
    options->decoder_id = tile.is_draft ? ICA_HEIF_DRAFT_DECODER : NULL;
    struct heif_error error = heif_image_handle_decode_image_tile(
        image, &pixels, tile.is_draft ? heif_colorspace_undefined : heif_colorspace_RGB,
        tile.is_draft ? heif_chroma_undefined : heif_chroma_interleaved_RGB, options, tile.column,
        tile.row);
    size_t width = ica_size_min(tile.width, strip->width - tile.left);
    enum ica_status status = error.code == heif_error_Ok ? ICA_OK : fail(error, err);
    if (!status &&
        !(tile.is_draft ? ica_heif_paste_draft : paste)(pixels, width, strip, tile.left)) {
        status = ica_error_set(err, ICA_ECORRUPT, "A tile does not fit its HEIC or AVIF image.");
    }
    heif_image_release(pixels);
    heif_decoding_options_free(options);
    return status;
}

/* Only one row of tiles is in memory, and the picture is turned once it is small. */
static enum ica_status decode_by_tiles(const struct heif_image_handle *image,
                                       const struct ica_heif_layout *layout, bool is_draft,
                                       struct ica_raster_sink *sink, struct ica_error *err)
{
    const struct heif_image_tiling *tiling = &layout->tiling;
    uint32_t scale = is_draft ? 2 : 1;
    struct ica_heif_tile tile = {.width = tiling->tile_width / scale, .is_draft = is_draft};
    struct ica_pixels strip = {0};
    enum ica_status status = ica_raster_sink_begin(
        sink, tiling->image_width / scale, tiling->image_height / scale, ICA_PIXELS_RGB, err);
    if (!status) {
        status =
            ica_pixels_init(&strip, sink->width, tiling->tile_height / scale, ICA_PIXELS_RGB, err);
    }
    for (; tile.row < tiling->num_rows && !status; tile.row++) {
        for (tile.column = 0; tile.column < tiling->num_columns && !status; tile.column++) {
            tile.left = tile.column * tile.width;
            status = ica_heif_decode_tile(image, tile, &strip, err);
        }
        for (uint32_t y = 0; y < strip.height && !status; y++) {
            ica_raster_sink_row(sink, ica_pixels_row(&strip, y));
        }
    }
    ica_pixels_clear(&strip);
    status = status ? status : ica_raster_sink_end(sink, err);
    return status ? status : ica_orientation_apply(&sink->raster, layout->orientation, err);
}

static bool can_decode_by_tiles(const struct heif_image_handle *image,
                                const struct ica_heif_layout *layout)
{
    return layout->tiling.num_rows > 1 && !layout->is_cropped &&
           !heif_image_handle_has_alpha_channel(image);
}

enum ica_status ica_heif_decode(const struct ica_heif_file *file,
                                const struct heif_image_handle *image, struct ica_raster_sink *sink,
                                struct ica_error *err)
{
    struct ica_heif_layout layout = ica_heif_layout(file, image);
    return can_decode_by_tiles(image, &layout) ? decode_by_tiles(image, &layout, false, sink, err)
                                               : decode_at_once(image, sink, err);
}

/* Opens the file for itself, because libheif keeps the decoder that it first used for a tile. */
bool ica_heif_decode_draft(const uint8_t *bytes, size_t size, struct ica_raster_sink *sink)
{
    struct ica_heif_file file;
    bool is_decoded = false;
    if (!ica_heif_open(bytes, size, &file, NULL)) {
        struct ica_heif_layout layout = ica_heif_layout(&file, file.image);
        const struct heif_image_tiling *tiling = &layout.tiling;
        is_decoded = can_decode_by_tiles(file.image, &layout) && tiling->tile_width % 2 == 0 &&
                     tiling->tile_height % 2 == 0 &&
                     ica_shrink_factor(tiling->image_width, tiling->image_height,
                                       sink->wanted_short_side) >= MIN_DRAFT_SHRINK &&
                     !decode_by_tiles(file.image, &layout, true, sink, NULL);
    }
    if (!is_decoded) {
        ica_raster_sink_clear(sink);
    }
    ica_heif_close(&file);
    return is_decoded;
}
