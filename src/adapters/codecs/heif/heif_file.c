/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/codecs/heif/heif_file.h"

#include <stdlib.h>

#include "adapters/codecs/heif/heif_references.h"
#include "base/log.h"
#include "domain/image/image.h"
#include "domain/image/numbered_profile.h"

#define ONE_OWNER_BEFORE     0x01120000 /* 1.18.0: an auxiliary image may belong to several others */
#define MAX_DECODING_THREADS 0 /* decode on the calling thread: callers bring the parallelism */

static enum ica_status fail(struct heif_error error, struct ica_error *err)
{
    ica_log(ICA_LOG_DEBUG, "heif", "%s", error.message ? error.message : "unknown error");
    switch (error.code) {
    case heif_error_Memory_allocation_error:
        return error.subcode == heif_suberror_Security_limit_exceeded
                   ? ica_error_set(err, ICA_ETOOLARGE,
                                   "The image exceeds the HEIF library's limits.")
                   : ica_error_nomem(err, "a HEIC or AVIF image");
    case heif_error_Unsupported_filetype:
    case heif_error_Unsupported_feature:
        return ica_error_set(err, ICA_EUNAVAILABLE,
                             "The installed HEIF library cannot decode this image; its decoder for "
                             "HEVC (libde265) or AV1 (dav1d, libaom) may be missing.");
    default:
        return ica_error_set(err, ICA_ECORRUPT, "The HEIC or AVIF data is damaged or truncated.");
    }
}

void ica_heif_close(struct ica_heif_file *file)
{
    heif_image_handle_release(file->image);
    heif_context_free(file->context);
    free(file->copy);
}

enum ica_status ica_heif_open(const uint8_t *bytes, size_t size, struct ica_heif_file *file,
                              struct ica_error *err)
{
    *file = (struct ica_heif_file){.context = heif_context_alloc()};
    if (!file->context) {
        return ica_error_nomem(err, "a HEIC or AVIF image");
    }
    heif_context_set_maximum_image_size_limit(file->context, ICA_MAX_SIDE);
#if LIBHEIF_HAVE_VERSION(1, 13, 0)
    heif_context_set_max_decoding_threads(file->context, MAX_DECODING_THREADS);
#endif
    if (heif_get_version_number() < ONE_OWNER_BEFORE) {
        file->copy = ica_heif_single_references(bytes, size);
    }
    struct heif_error error = heif_context_read_from_memory_without_copy(
        file->context, file->copy ? file->copy : bytes, size, NULL);
    if (error.code == heif_error_Ok) {
        error = heif_context_get_primary_image_handle(file->context, &file->image);
    }
    return error.code == heif_error_Ok ? ICA_OK : fail(error, err);
}

/* Colours that are given by numbers: the library leaves them as they are. */
static void read_numbers(const struct heif_image_handle *image, struct ica_raster_sink *sink)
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
        read_numbers(image, sink);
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

enum ica_status ica_heif_decode(const struct heif_image_handle *handle,
                                struct ica_raster_sink *sink, struct ica_error *err)
{
    struct heif_image *image = NULL;
    struct heif_decoding_options *options = heif_decoding_options_alloc();
    if (!options) {
        return ica_error_nomem(err, "a HEIC or AVIF image");
    }
    options->convert_hdr_to_8bit = 1;
#if LIBHEIF_HAVE_VERSION(1, 13, 0)
    options->strict_decoding = 1;
#endif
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
