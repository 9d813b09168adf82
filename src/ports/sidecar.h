/* SPDX-License-Identifier: Apache-2.0 */
/* Port: sidecar. A small file beside a photo in which programs for photos keep what people say of
 * it; the photo itself stays as it is. domain/image/sidecar_name.h tells what it is called. Without
 * state: all functions are thread-safe. */
#ifndef ICA_PORTS_SIDECAR_H
#define ICA_PORTS_SIDECAR_H

#include <stddef.h>
#include <stdint.h>

#include "base/buffer.h"
#include "base/error.h"
#include "domain/image/image.h"
#include "domain/places/gazetteer.h"

#define ICA_MAX_KEYWORD_LEVELS 8
#define ICA_MAX_SIDECAR_BYTES  ((size_t)16 << 20)

/* A keyword with those above it, the highest first: {"animals", "dogs"}. Any text; NULL after the
 * last if there are fewer. */
struct ica_keyword {
    const char *levels[ICA_MAX_KEYWORD_LEVELS];
};

/* What is to be noted of a photo. */
struct ica_keyword_change {
    /* To be there, in the place of those that an earlier change added; borrowed */
    const struct ica_keyword *keywords;
    size_t n_keywords;
    /* Earlier versions did not record what they added: in a file that is still as they wrote it,
     * all below this highest level is theirs. May be NULL. */
    const char *top;
    /* XMP packets, some perhaps empty, that give their keywords and each property that the sidecar
     * and the packets before them lack */
    const struct ica_buffer *const *sources;
    size_t n_sources;
    /* Written only if neither the sidecar nor a source names a place. May be NULL. */
    const struct ica_location *location;
    /* A date or a position in here replaces that of the sidecar and the sources. May be NULL. */
    const struct ica_image_info *corrected;
};

struct ica_sidecar {
    /* Let the date, the facts and the notes (photo_notes.h; owned, NULL for none) of a photo be
     * what the sidecar says, where it says something. One that is damaged says what stands before
     * the fault. */
    void (*read)(const uint8_t *bytes, size_t size, struct ica_image_info *info, char **notes);

    /* Append a sidecar with the keywords to the empty `out`: that of `size` bytes, in which
     * everything else stays as it is, byte for byte; or a new one if `size` is 0. `image` is the
     * file name of the photo. Programs that find a sidecar may overlook keywords that the photo
     * itself has: give those as a source. ICA_ECORRUPT (it or a source is damaged),
     * ICA_EUNAVAILABLE (in UTF-16, or its keywords are written in an unusual way), ICA_ETOOLARGE,
     * ICA_ENOMEM. */
    enum ica_status (*write)(const char *image, const uint8_t *bytes, size_t size,
                             const struct ica_keyword_change *change, struct ica_buffer *out,
                             struct ica_error *err);

    /* Append the IPTC data of a photo's file to `packet` as XMP; nothing if there is none.
     * ICA_ECORRUPT, ICA_EUNAVAILABLE, ICA_ETOOLARGE, ICA_ENOMEM. */
    enum ica_status (*from_iptc)(const uint8_t *bytes, size_t size, struct ica_buffer *packet,
                                 struct ica_error *err);
};

#endif
