/* SPDX-License-Identifier: Apache-2.0 */
/* Port: decoder. Bytes of any image file in; only bounded things out, so that an implementation may
 * live in a process of its own. Thread-safe. */
#ifndef ICA_PORTS_DECODER_H
#define ICA_PORTS_DECODER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

#include "base/error.h"
#include "domain/image/embedded_preview.h"
#include "domain/image/image.h"
#include "domain/image/miniature.h"
#include "domain/image/pixels.h"
#include "domain/image/resize.h"
#include "domain/quality/quality.h"

#define ICA_MAX_THUMBNAIL_SIDE 1024

struct ica_decode_limits {
    uint64_t max_pixels;       /* width * height in the header */
    uint64_t max_decode_bytes; /* memory that one decoding may take */
};

struct ica_decode_request {
    const uint8_t *bytes; /* borrowed for the call */
    size_t size_bytes;
    bool header_only; /* fill `info` alone, without XMP, of raw photos and drawings just the format;
                         the file's beginning may be enough for that */
    bool metadata_only;        /* fill `info` and `notes` from the whole file, without its pixels */
    struct ica_crop crop;      /* the model's resize rule */
    bool exact;                /* decode at full size and resize once, as PyTorch's transforms do;
                                  else what is large may be shrunk while it is read, in less time */
    bool main_image_only;      /* no embedded preview may stand in for it; `exact` implies this */
    uint32_t thumbnail_side;   /* longer side of the thumbnail; 0 = none wanted */
    bool thumbnail_is_cut;     /* people see its middle alone: that of a long picture is longer */
    bool foreign_only;         /* no thumbnail of what browsers show as it is */
    uint32_t miniature_pixels; /* 0 = no miniature wanted */
    bool assesses_quality;
    bool
        defers_blur; /* give ICA_DEFERRED_BLUR rather than decode a slow main image for the score */
};

/* The highest blur score that is no flag. */
#define ICA_DEFERRED_BLUR (ICA_FLAG_SCORE - 1)

/* Whether decoding without `defers_blur` may give other scores. */
static inline bool ica_blur_is_deferred(const struct ica_image_info *info,
                                        const struct ica_quality *quality)
{
    return ica_is_slow_to_decode(info) && quality->scores[ICA_FAULT_BLURRED] == ICA_DEFERRED_BLUR;
}

/* Owned by the caller: clear it after use, whatever decode returned. */
struct ica_decoded {
    struct ica_image_info info;
    /* Upright sRGB, crop.size x crop.size; of a long picture several such squares, one below the
     * other (long_picture.h). */
    struct ica_pixels model;
    struct ica_pixels thumbnail;    /* upright sRGB, or empty */
    struct ica_miniature miniature; /* of the upright picture, or empty */
    char *notes;                    /* domain/image/photo_notes.h */
    struct ica_quality quality;     /* unknown unless asked for */
    bool is_from_preview;           /* an embedded preview stood in for the main image */
};

struct ica_decoder;

struct ica_decoder_ops {
    /* Fill `out`, which comes in all zero. ICA_EFORMAT (no known image), ICA_ECORRUPT,
     * ICA_ETOOLARGE (the message names the limit), ICA_EUNAVAILABLE, ICA_ENOMEM. */
    enum ica_status (*decode)(struct ica_decoder *self, const struct ica_decode_request *request,
                              struct ica_decoded *out, struct ica_error *err);

    /* Releases everything, `self` included. */
    void (*destroy)(struct ica_decoder *self);
};

struct ica_decoder {
    const struct ica_decoder_ops *ops;
};

static inline enum ica_status ica_decoder_decode(struct ica_decoder *self,
                                                 const struct ica_decode_request *request,
                                                 struct ica_decoded *out, struct ica_error *err)
{
    return self->ops->decode(self, request, out, err);
}

static inline void ica_decoded_clear(struct ica_decoded *decoded)
{
    ica_pixels_clear(&decoded->model);
    ica_pixels_clear(&decoded->thumbnail);
    ica_miniature_clear(&decoded->miniature);
    free(decoded->notes);
    decoded->notes = NULL;
}

static inline void ica_decoder_destroy(struct ica_decoder *self)
{
    if (self) {
        self->ops->destroy(self);
    }
}

#endif
