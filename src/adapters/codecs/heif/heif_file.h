/* SPDX-License-Identifier: Apache-2.0 */
/* Reads HEIC and AVIF files with libheif. */
#ifndef ICA_ADAPTERS_CODECS_HEIF_HEIF_FILE_H
#define ICA_ADAPTERS_CODECS_HEIF_HEIF_FILE_H

#include <libheif/heif.h>

#include "domain/image/raster_sink.h"
#include "ports/codec.h"

/* ---- Opening and decoding (heif_file.c) ------------------------------------------------------ */

struct ica_heif_file {
    struct heif_context *context;
    struct heif_image_handle *image; /* the primary image */
};

/* Borrows `bytes`. Close the file whatever is returned. ICA_ECORRUPT, ICA_EUNAVAILABLE,
 * ICA_ETOOLARGE, ICA_ENOMEM. */
enum ica_status ica_heif_open(const uint8_t *bytes, size_t size, struct ica_heif_file *file,
                              struct ica_error *err) ICA_MUST_CHECK;

void ica_heif_close(struct ica_heif_file *file);

/* Give the sink the image's colour profile, if it has one. */
void ica_heif_read_profile(const struct heif_image_handle *image, struct ica_raster_sink *sink);

/* How an image is stored. */
struct ica_heif_layout {
    struct heif_image_tiling tiling; /* before cropping and rotation; all zero if unknown */
    unsigned orientation;            /* its rotations and mirrors, as in EXIF */
    bool is_cropped;
};

struct ica_heif_layout ica_heif_layout(const struct ica_heif_file *file,
                                       const struct heif_image_handle *image);

/* Decode an image, cropped and upright. Fails as ica_heif_open() does. */
enum ica_status ica_heif_decode(const struct ica_heif_file *file,
                                const struct heif_image_handle *image, struct ica_raster_sink *sink,
                                struct ica_error *err) ICA_MUST_CHECK;

/* Decode the primary image as a draft: at half size and without HEVC's loop filters. False, with
 * the sink cleared, if the sink needs more detail, or the file is unusual or damaged. */
bool ica_heif_decode_draft(const uint8_t *bytes, size_t size, struct ica_raster_sink *sink);

struct ica_heif_tile {
    uint32_t column;
    uint32_t row;
    uint32_t left; /* x offset in the strip, in pixels */
    uint32_t width;
    bool is_draft; /* decode at half size: see heif_draft.h */
};

/* Decode one tile as it is stored into the RGB `strip`, as far as there is room. The strip is as
 * high as the tile. Fails as ica_heif_open() does. */
enum ica_status ica_heif_decode_tile(const struct heif_image_handle *image,
                                     struct ica_heif_tile tile, struct ica_pixels *strip,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* ---- The thumbnail as a stand-in for the primary image (heif_thumbnail.c) -------------------- */

/* Whether the opened `file` has a thumbnail, but is not as a phone wrote it. */
bool ica_heif_has_doubtful_thumbnail(const uint8_t *bytes, size_t size,
                                     const struct ica_heif_file *file);

/* The codec's `decode_preview`. */
bool ica_heif_decode_thumbnail(const uint8_t *bytes, size_t size, const struct ica_image_info *info,
                               uint32_t min_short_side, struct ica_raster_sink *sink);

#endif
