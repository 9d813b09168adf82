/* SPDX-License-Identifier: Apache-2.0 */
/* Opens an in-memory TIFF at its main image. */
#ifndef ICA_ADAPTERS_CODECS_TIFF_TIFF_MEMORY_H
#define ICA_ADAPTERS_CODECS_TIFF_TIFF_MEMORY_H

#include <stddef.h>
#include <stdint.h>

#include <tiffio.h>

#include "base/error.h"

struct ica_tiff_source {
    const uint8_t *bytes;
    size_t size;
    size_t position; /* read offset; initially 0 */
};

/* Open at the first directory that is not a reduced-resolution image, or else at the very first.
 * `source` must outlive the result, which TIFFClose() releases. NULL if the file is damaged. */
TIFF *ica_tiff_open(struct ica_tiff_source *source, struct ica_error *err);

#endif
