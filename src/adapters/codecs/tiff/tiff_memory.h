/* SPDX-License-Identifier: Apache-2.0 */
/* A TIFF in memory, open at its picture. */
#ifndef ICA_ADAPTERS_CODECS_TIFF_TIFF_MEMORY_H
#define ICA_ADAPTERS_CODECS_TIFF_TIFF_MEMORY_H

#include <stddef.h>
#include <stdint.h>

#include <tiffio.h>

#include "base/error.h"

struct ica_tiff_source {
    const uint8_t *bytes;
    size_t size;
    size_t position; /* 0 at first */
};

/* Open at the first directory that is no smaller version of another; at the first of all if there
 * is none. `source` has to outlive the result, which TIFFClose() releases. NULL if it is damaged.
 */
TIFF *ica_tiff_open(struct ica_tiff_source *source, struct ica_error *err);

#endif
