/* SPDX-License-Identifier: Apache-2.0 */
/* From the library's planes of numbers to rows of pixels. */
#ifndef ICA_ADAPTERS_CODECS_JPEG2000_JPEG2000_ROWS_H
#define ICA_ADAPTERS_CODECS_JPEG2000_JPEG2000_ROWS_H

#include <openjpeg.h>

#include "base/error.h"
#include "domain/image/raster_sink.h"

/* Whether such planes can be read: their number, depth and colours. ICA_EUNAVAILABLE, ICA_ECORRUPT.
 */
enum ica_status ica_jpeg2000_check(const opj_image_t *image, struct ica_error *err);

/* Begin the sink and give it the profile and all rows of a decoded image. */
enum ica_status ica_jpeg2000_put_rows(const opj_image_t *image, struct ica_raster_sink *sink,
                                      struct ica_error *err);

#endif
