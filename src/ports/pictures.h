/* SPDX-License-Identifier: Apache-2.0 */
/* The ports through which later steps of a run read its images again. */
#ifndef ICA_PORTS_PICTURES_H
#define ICA_PORTS_PICTURES_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "domain/image/pixels.h"
#include "domain/image/resize.h"
#include "ports/media.h"

/* ---- File source ----
 * Reads a run's files again, for steps that need pixels after all images are embedded.
 * Thread-safe. */

struct ica_file_source {
    /* Put the run's file with the zero-based index `file` into the empty `out`.
     * Fails with ICA_ENOTFOUND, ICA_EIO, ICA_ETOOLARGE, ICA_ENOMEM. */
    enum ica_status (*read)(struct ica_file_source *self, size_t file, struct ica_media_file *out,
                            struct ica_error *err);

    size_t max_file_bytes; /* no file is larger */
};

static inline enum ica_status ica_file_source_read(struct ica_file_source *self, size_t file,
                                                   struct ica_media_file *out,
                                                   struct ica_error *err)
{
    return self->read(self, file, out, err);
}

/* ---- Pictures ----
 * Gives a describer the pixels of one image at a time, at the requested size. Thread-safe. */

/* Either a model's resize rule, which turns an elongated image into several square crops
 * (multi_crop.h), or, if crop.size is 0, a limit on the longer side. */
struct ica_picture_size {
    struct ica_crop crop;
    uint32_t max_side;  /* smaller images are not enlarged */
    bool is_for_siglip; /* `crop` is SigLIP's, whose picture the run may have kept */
};

struct ica_pictures {
    /* Put the picture of row `row` of the features, upright sRGB, into the empty `out`, which the
     * caller owns. Fails with ICA_EUNAVAILABLE (the file is not there any more), or a decoder
     * error. */
    enum ica_status (*get)(struct ica_pictures *self, size_t row,
                           const struct ica_picture_size *size, struct ica_pixels *out,
                           struct ica_error *err);

    bool is_exact; /* model inputs are preprocessed exactly as PyTorch does */
};

static inline enum ica_status ica_pictures_get(struct ica_pictures *self, size_t row,
                                               const struct ica_picture_size *size,
                                               struct ica_pixels *out, struct ica_error *err)
{
    return self->get(self, row, size, out, err);
}

/* Whether a failure ends the whole job, because it is not the fault of one picture. ICA_EBUSY is an
 * outage of the file store, after which the job runs again. */
static inline bool ica_pictures_must_stop(enum ica_status status)
{
    return status == ICA_ENOMEM || status == ICA_ECANCELLED || status == ICA_EBUSY;
}

#endif
