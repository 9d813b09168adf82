/* SPDX-License-Identifier: Apache-2.0 */
/* The ports that read and write image formats. */
#ifndef ICA_PORTS_CODEC_H
#define ICA_PORTS_CODEC_H

#include <stddef.h>
#include <stdint.h>

#include "base/buffer.h"
#include "base/error.h"
#include "domain/image/image.h"
#include "domain/image/pixels.h"
#include "domain/image/raster_sink.h"

/* ---- Decoding ----
 * Reads one image format. Callers detect the format, read the header, and only then, if it is
 * within the limits, decode the pixels. Codecs have no state: all operations are thread-safe and
 * borrow `bytes` for the call. */

/* Leading bytes that suffice to detect every image format except SVG. */
#define ICA_CODEC_SNIFF_BYTES 32

/* An image file of another format, extracted or generated from the outer file. */
struct ica_inner_file {
    const uint8_t *bytes; /* a part of the outer file, or the data of `made` */
    size_t size;
    struct ica_buffer made; /* owned by the caller */
};

struct ica_codec {
    const char *name; /* lower case, the format's name: "jpeg" */

    /* Whether the content has this format. If several codecs match, the first listed wins. */
    bool (*sniff)(const uint8_t *bytes, size_t size);

    /* Read size, orientation and EXIF metadata without decoding a pixel. Fills all of `info`,
     * `decode_bytes` included. Fails with ICA_ECORRUPT, ICA_EUNAVAILABLE (a variant that the
     * library cannot read). */
    enum ica_status (*read_header)(const uint8_t *bytes, size_t size, struct ica_image_info *info,
                                   struct ica_error *err);

    /* Append the file's XMP packet to the empty `packet`, if there is one and it fits. NULL if the
     * codec does not read XMP. */
    void (*find_xmp)(const uint8_t *bytes, size_t size, struct ica_buffer *packet);

    /* Decode the first frame into `sink` (begin, rows, end), as stored: orientation is left to the
     * caller unless `read_header` reported it as upright. Transparency is composited onto a
     * background, grey and palettes become RGB, 16 bits become 8 (domain/image/sample_range.h). A
     * truncated image is read as far as it goes (see ica_raster_sink_end_early()). Fails with
     * ICA_ECORRUPT, ICA_ENOMEM. */
    enum ica_status (*decode)(const uint8_t *bytes, size_t size, const struct ica_image_info *info,
                              struct ica_raster_sink *sink, struct ica_error *err);

    /* Like `decode`, but of a smaller copy that is embedded in the file and shows the same picture
     * (domain/image/embedded_preview.h), with a shorter side of at least `min_short_side`. False
     * if there is none, or in any doubt: the caller then discards the sink. May be NULL. */
    bool (*decode_preview)(const uint8_t *bytes, size_t size, const struct ica_image_info *info,
                           uint32_t min_short_side, struct ica_raster_sink *sink);

    /* Replaces read_header and decode, which are then NULL: extract or generate a file for another
     * codec to read. `info` starts all zero; values set here override the inner file's metadata.
     * Fails with ICA_ECORRUPT, ICA_EUNAVAILABLE, ICA_ETOOLARGE. */
    enum ica_status (*unwrap)(const uint8_t *bytes, size_t size, struct ica_image_info *info,
                              struct ica_inner_file *inner, struct ica_error *err);
};

/* ---- Encoding ----
 * Turns pixels into a small file that browsers show. Thread-safe, without state. */

struct ica_encoder {
    /* Append the encoded `pixels` (RGB) to `out`. ICA_ENOMEM, ICA_ETOOLARGE. */
    enum ica_status (*encode)(const struct ica_pixels *pixels, struct ica_buffer *out,
                              struct ica_error *err);

    /* Likewise, but with about two thirds of the bytes, for large pictures. */
    enum ica_status (*encode_compact)(const struct ica_pixels *pixels, struct ica_buffer *out,
                                      struct ica_error *err);
};

#endif
