/* SPDX-License-Identifier: Apache-2.0 */
/* Port: decoder. Decodes any supported image file. All outputs have a bounded size, so that an
 * implementation can run in a separate process. Thread-safe. */
#ifndef ICA_PORTS_DECODER_H
#define ICA_PORTS_DECODER_H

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

#define ICA_MAX_THUMBNAIL_SIDE 2048 /* for showing */
#define ICA_MAX_PICTURE_SIDE   4096 /* the limit of `thumbnail_side` */

struct ica_decode_limits {
    uint64_t max_pixels;       /* width * height in the header */
    uint64_t max_decode_bytes; /* memory that one decoding may take */
};

struct ica_decode_request {
    const uint8_t *bytes; /* borrowed for the call */
    size_t size_bytes;
    /* fill only `info`, without XMP (for raw photos and SVG, only the format); the start of the
     * file may suffice */
    bool header_only;
    bool metadata_only;   /* fill `info` and `notes` from the whole file, without its pixels */
    struct ica_crop crop; /* the model's resize rule */
    /* another model's rule, applied to the pixels that are decoded for `crop`; size 0 = none */
    struct ica_crop second_crop;
    /* decode at full size and resize once, as PyTorch's transforms do; otherwise large images may
     * be downscaled while decoding, which is faster */
    bool exact;
    bool main_image_only;    /* never use an embedded preview; implied by `exact` */
    uint32_t thumbnail_side; /* longer side of the thumbnail; 0 = none wanted */
    /* the thumbnail is shown centre-cropped, so an elongated image gets a larger one */
    bool thumbnail_is_cut;
    bool foreign_only;         /* make thumbnails only for formats that browsers cannot show */
    uint32_t miniature_pixels; /* size of the tiny copy for near-duplicate detection; 0 = none */
    struct ica_turn turn;
    bool assesses_quality;
    bool
        defers_blur; /* give ICA_DEFERRED_BLUR rather than decode a slow main image for the score */
};

/* The highest blur score that does not flag an image. */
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
    /* The model's input: upright sRGB, crop.size x crop.size. An elongated image gives several such
     * crops, stacked vertically (multi_crop.h). */
    struct ica_pixels model;
    struct ica_pixels second_model; /* likewise for `second_crop`, or empty */
    struct ica_pixels thumbnail;    /* upright sRGB, or empty */
    struct ica_miniature miniature; /* upright, or empty */
    char *notes;                    /* title and keywords: domain/image/photo_notes.h */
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
    ica_pixels_clear(&decoded->second_model);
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
