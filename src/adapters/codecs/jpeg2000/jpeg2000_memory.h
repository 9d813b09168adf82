/* SPDX-License-Identifier: Apache-2.0 */
/* Opens an in-memory JPEG 2000 file with OpenJPEG, and finds metadata in its boxes. */
#ifndef ICA_ADAPTERS_CODECS_JPEG2000_JPEG2000_MEMORY_H
#define ICA_ADAPTERS_CODECS_JPEG2000_JPEG2000_MEMORY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <openjpeg.h>

#include "base/error.h"

struct ica_jpeg2000_file {
    const uint8_t *bytes; /* borrowed */
    size_t size;
    size_t position; /* OpenJPEG's read offset */
    opj_stream_t *stream;
    opj_codec_t *codec;
    opj_image_t *image; /* set when the header has been read */
};

/* Whether a file begins as JP2 or JPX, or as a bare codestream. */
bool ica_jpeg2000_is_boxed(const uint8_t *bytes, size_t size);
bool ica_jpeg2000_is_bare(const uint8_t *bytes, size_t size);

/* Fill the all-zero `file`, which must stay where it is, and read its header. ICA_ECORRUPT,
 * ICA_ENOMEM. To be closed whatever is returned. */
enum ica_status ica_jpeg2000_open(struct ica_jpeg2000_file *file, const uint8_t *bytes, size_t size,
                                  struct ica_error *err);
void ica_jpeg2000_close(struct ica_jpeg2000_file *file);

/* The EXIF block, a TIFF structure; NULL without one. */
const uint8_t *ica_jpeg2000_exif(const uint8_t *bytes, size_t size, size_t *length);

/* The XMP packet; NULL without one. */
const uint8_t *ica_jpeg2000_xmp(const uint8_t *bytes, size_t size, size_t *length);

/* Whether the codestream has its end marker. */
bool ica_jpeg2000_is_complete(const uint8_t *bytes, size_t size);

#endif
