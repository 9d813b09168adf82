/* SPDX-License-Identifier: Apache-2.0 */
/* The ports for metadata files that lie beside photos. */
#ifndef ICA_PORTS_SIDECAR_H
#define ICA_PORTS_SIDECAR_H

#include <stddef.h>
#include <stdint.h>

#include "base/buffer.h"
#include "base/error.h"
#include "domain/image/image.h"
#include "domain/image/photo_notes.h"
#include "domain/places/gazetteer.h"

/* ---- XMP ----
 * XMP sidecars, the files in which photo managers store metadata without changing the photo. For
 * their names, see domain/image/photo_name.h. Stateless and thread-safe. */

#define ICA_MAX_KEYWORD_LEVELS 8
#define ICA_MAX_SIDECAR_BYTES  ((size_t)16 << 20)

/* A hierarchical keyword, root first: {"animals", "dogs"}. Levels are arbitrary text;
 * NULL-terminated unless all are used. */
struct ica_keyword {
    const char *levels[ICA_MAX_KEYWORD_LEVELS];
};

/* The metadata to write for a photo. */
struct ica_keyword_change {
    /* Borrowed. They replace the keywords that an earlier change added. */
    const struct ica_keyword *keywords;
    size_t n_keywords;
    /* Earlier versions did not record which keywords they added. In an unmodified file of theirs,
     * all keywords under this root count as added. May be NULL. */
    const char *top;
    /* XMP packets, some perhaps empty, that give their keywords and each property that the sidecar
     * and the packets before them lack */
    const struct ica_buffer *const *sources;
    size_t n_sources;
    /* Written only if neither the sidecar nor a source names a place. May be NULL. */
    const struct ica_location *location;
    const char *description; /* written only if they have no caption; may be NULL */
    /* A date or a position in here replaces that of the sidecar and the sources. May be NULL. */
    const struct ica_image_info *corrected;
    /* They replace the faces that an earlier change added; with NULL, those stay. A face gets no
     * region if it has no box, or if the sidecar or a source names someone in that place. */
    const struct ica_named_face *faces;
    size_t n_faces;
    const struct ica_image_info *info; /* the photo's size and orientation; needed with `faces` */
};

struct ica_sidecar {
    /* Override a photo's date, metadata and notes (photo_notes.h; owned, NULL for none) with the
     * values that the sidecar has. A damaged sidecar is read up to the error. */
    void (*read)(const uint8_t *bytes, size_t size, struct ica_image_info *info, char **notes);

    struct ica_turn (*read_turn)(const uint8_t *bytes, size_t size);

    /* Append a sidecar with the keywords to the empty `out`: a copy of `bytes` that is otherwise
     * unchanged, byte for byte, or a new one if `size` is 0. `image` is the file name of the photo.
     * Programs that find a sidecar may overlook keywords that the photo itself has: give those as a
     * source. Fails with ICA_ECORRUPT (it or a source is damaged), ICA_EUNAVAILABLE (in UTF-16, or
     * its keywords are written in an unusual way), ICA_ETOOLARGE, ICA_ENOMEM. */
    enum ica_status (*write)(const char *image, const uint8_t *bytes, size_t size,
                             const struct ica_keyword_change *change, struct ica_buffer *out,
                             struct ica_error *err);

    /* Append the IPTC data of a photo's file to `packet` as XMP; nothing if there is none.
     * ICA_ECORRUPT, ICA_EUNAVAILABLE, ICA_ETOOLARGE, ICA_ENOMEM. */
    enum ica_status (*from_iptc)(const uint8_t *bytes, size_t size, struct ica_buffer *packet,
                                 struct ica_error *err);
};

/* ---- Google Takeout ----
 * Reader of the JSON files that Google Takeout puts beside photos. Thread-safe. */

#define ICA_MAX_TAKEOUT_BYTES ((size_t)64 << 10)

struct ica_takeout_facts {
    int64_t taken_s; /* since the epoch; 0: unknown */
    double latitude; /* 0, 0: unknown */
    double longitude;
    char file_name[ICA_MAX_NOTE_BYTES]; /* the photo's name before Takeout shortened it */
    char description[ICA_MAX_NOTE_BYTES];
    struct ica_note_lines people; /* as faces without boxes */
    unsigned traits;              /* enum ica_photo_trait */
};

/* False if the input is too large, is not JSON, or does not describe a photo. */
typedef bool ica_takeout_read(const uint8_t *bytes, size_t size, struct ica_takeout_facts *out);

#endif
