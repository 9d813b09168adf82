/* SPDX-License-Identifier: Apache-2.0 */
/* The stored fields of an image. The stores' statements and the JSON of plain fields are generated
 * from this table; migrations are not. See "Add a stored fact" in CONTRIBUTING.md. */
#ifndef ICA_DOMAIN_COLLECTION_IMAGE_FIELDS_H
#define ICA_DOMAIN_COLLECTION_IMAGE_FIELDS_H

#include "domain/collection/collection.h"

/* FIELD(column, type, member of struct ica_collection_image, JSON name or NULL, correction).
 * A list of macro calls lets the names become parts of SQL literals. */
#define ICA_IMAGE_FIELDS(FIELD)                                                                    \
    FIELD(number, INTEGER, number, "id", NONE)                                                     \
    FIELD(path, BYTES, path, "name", NONE)                                                         \
    FIELD(sha256, HASH, sha256, "sha256", NONE)                                                    \
    FIELD(size, UNSIGNED, size_bytes, "size", NONE)                                                \
    FIELD(mtime_ns, INTEGER, mtime_ns, NULL, NONE)                                                 \
    FIELD(ctime_ns, INTEGER, ctime_ns, NULL, NONE)                                                 \
    FIELD(inode, UNSIGNED, inode, NULL, NONE)                                                      \
    FIELD(facts_stamp, INTEGER, facts_stamp, NULL, NONE)                                           \
    FIELD(problem, OPTIONAL_TEXT, problem, "problem", NONE)                                        \
    FIELD(is_gone, FLAG, is_gone, NULL, NONE)                                                      \
    FIELD(format, FORMAT, info.format, "format", NONE)                                             \
    FIELD(width, UNSIGNED, info.width, "width", NONE)                                              \
    FIELD(height, UNSIGNED, info.height, "height", NONE)                                           \
    FIELD(orientation, UNSIGNED, info.orientation, NULL, NONE)                                     \
    FIELD(duration_ms, DURATION, info.duration_ms, "duration", NONE)                               \
    FIELD(taken_at, CHARS, info.taken_at, NULL, DATE)                                              \
    FIELD(date_kind, UNSIGNED, info.facts.date_kind, NULL, DATE)                                   \
    FIELD(utc_offset, CHARS, info.facts.utc_offset, NULL, DATE)                                    \
    FIELD(camera, CHARS, info.facts.camera, "camera", NONE)                                        \
    FIELD(lens, CHARS, info.facts.lens, NULL, NONE)                                                \
    FIELD(latitude, DEGREES, info.facts.latitude, NULL, PLACE)                                     \
    FIELD(longitude, DEGREES, info.facts.longitude, NULL, PLACE)                                   \
    FIELD(rating, INTEGER, info.facts.rating, "rating", NONE)                                      \
    FIELD(traits, UNSIGNED, info.facts.traits, NULL, NONE)                                         \
    FIELD(notes, OPTIONAL_TEXT, notes, NULL, NONE)                                                 \
    FIELD(sharpness, REAL, sharpness, "sharpness", NONE)                                           \
    FIELD(quality, SCORES, quality, NULL, NONE)                                                    \
    FIELD(flags, FAULTS, quality, NULL, NONE)                                                      \
    FIELD(tags, TEXT, tags, NULL, NONE)                                                            \
    FIELD(colours, UNSIGNED, colours, NULL, NONE)                                                  \
    FIELD(sidecar, OPTIONAL_HASH, sidecar.sha256, NULL, NONE)                                      \
    FIELD(sidecar_naming, UNSIGNED, sidecar.naming, NULL, NONE)

enum ica_field_type {
    /* Integers of 32 or 64 bits. */
    ICA_FIELD_INTEGER,
    ICA_FIELD_UNSIGNED,
    ICA_FIELD_DURATION, /* milliseconds; in JSON seconds, and absent for 0 */

    ICA_FIELD_FLAG,    /* bool */
    ICA_FIELD_REAL,    /* double */
    ICA_FIELD_DEGREES, /* double; NULL in SQL unless the image has a place */

    /* Arrays of char. In JSON, an empty text is null, unless it is a hash. */
    ICA_FIELD_CHARS,
    ICA_FIELD_HASH,
    ICA_FIELD_OPTIONAL_HASH, /* NULL in SQL if it is empty */

    /* Pointers to char, which borrow from what they were read from. */
    ICA_FIELD_TEXT,
    ICA_FIELD_OPTIONAL_TEXT, /* may be NULL */
    ICA_FIELD_BYTES,         /* need not be UTF-8 */
    ICA_FIELD_FORMAT,        /* a name from format.h, or "" */

    /* The two columns of a struct ica_quality, in this order. They have no plain JSON. */
    ICA_FIELD_SCORES,
    ICA_FIELD_FAULTS,
};

struct ica_field {
    const char *column;
    enum ica_field_type type;
    size_t offset;
    size_t size;
    const char *json; /* NULL if the API lacks it, or shows it in another form */
    /* The kind of correction by a user that takes precedence over what the file says. */
    enum { ICA_CORRECTED_NONE, ICA_CORRECTED_DATE, ICA_CORRECTED_PLACE } correction;
};

/* Ends with a row without a column. */
extern const struct ica_field ica_image_fields[];

/* The member itself, for the types that have no functions below. */
static inline void *ica_field_in(const struct ica_field *field,
                                 const struct ica_collection_image *image)
{
    return (char *)image + field->offset;
}

int64_t ica_field_integer(const struct ica_field *field, const struct ica_collection_image *image);

void ica_field_set_integer(const struct ica_field *field, struct ica_collection_image *image,
                           int64_t value);

/* NULL only for an optional field. */
const char *ica_field_text(const struct ica_field *field, const struct ica_collection_image *image);

/* `text` may be NULL. An array gets as much of it as fits. */
void ica_field_set_text(const struct ica_field *field, struct ica_collection_image *image,
                        const char *text);

#endif
