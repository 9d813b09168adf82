/* SPDX-License-Identifier: Apache-2.0 */
/* What the TIFF codec adds to libtiff. */
#ifndef ICA_ADAPTERS_CODECS_TIFF_TIFF_READER_H
#define ICA_ADAPTERS_CODECS_TIFF_TIFF_READER_H

#include <stddef.h>
#include <stdint.h>
#include <tiffio.h>

#include "base/error.h"
#include "domain/image/raster_sink.h"

/* ---- Opening a file in memory (tiff_memory.c) ------------------------------------------------ */

struct ica_tiff_source {
    const uint8_t *bytes;
    size_t size;
    size_t position; /* read offset; initially 0 */
};

/* Open at the first directory that is not a reduced-resolution image, or else at the very first.
 * `source` must outlive the result, which TIFFClose() releases. NULL if the file is damaged. */
TIFF *ica_tiff_open(struct ica_tiff_source *source, struct ica_error *err);

/* ---- Unusual samples (tiff_samples.c) ---- */

/* Decodes the TIFFs that libtiff's RGBA reader cannot handle: CMYK ("inks"), and samples that are
 * 32-bit, signed or floating point ("numbers"). */

enum ica_tiff_kind {
    ICA_TIFF_LIGHT,   /* ordinary samples, left to the RGBA reader */
    ICA_TIFF_INKS,    /* cyan, magenta, yellow and black, 8 or 16 bits */
    ICA_TIFF_NUMBERS, /* grey or RGB, displayed with min-max scaling */
    ICA_TIFF_DEEP,    /* grey or RGB of 16 bits: numbers if their range is narrow, else light */
};

enum ica_tiff_kind ica_tiff_kind(TIFF *tiff);

/* For ICA_TIFF_DEEP. Reads the samples until their range is wide. */
bool ica_tiff_has_narrow_range(TIFF *tiff);

/* Memory that this and ica_tiff_samples_decode() need; not for ICA_TIFF_LIGHT. */
uint64_t ica_tiff_samples_bytes(TIFF *tiff);

/* Decode a picture of `kind` into `sink`, from begin to end. ICA_ECORRUPT, ICA_ENOMEM. */
enum ica_status ica_tiff_samples_decode(TIFF *tiff, enum ica_tiff_kind kind,
                                        struct ica_raster_sink *sink,
                                        struct ica_error *err) ICA_MUST_CHECK;

#endif
