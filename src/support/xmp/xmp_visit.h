/* SPDX-License-Identifier: Apache-2.0 */
/* A callback parser for XMP packets (ISO 16684-1), embedded in photos or in sidecar files. */
#ifndef ICA_SUPPORT_XMP_XMP_VISIT_H
#define ICA_SUPPORT_XMP_XMP_VISIT_H

#include <stddef.h>
#include <stdint.h>

#define ICA_MAX_XMP_BYTES      ((size_t)16 << 20)
#define ICA_MAX_XMP_TEXT_BYTES 4096 /* longer texts are cut off */

/* The recognised properties; others are skipped. */
enum ica_xmp_property {
    ICA_XMP_UNKNOWN,
    ICA_XMP_DATE_TIME_ORIGINAL,
    ICA_XMP_DATE_CREATED,
    ICA_XMP_DATE_TIME_DIGITIZED,
    ICA_XMP_CREATE_DATE,
    ICA_XMP_LATITUDE,
    ICA_XMP_LONGITUDE,
    ICA_XMP_LATITUDE_SIDE,
    ICA_XMP_LONGITUDE_SIDE,
    ICA_XMP_MAKE,
    ICA_XMP_MODEL,
    ICA_XMP_LENS,
    ICA_XMP_LENS_MODEL,
    ICA_XMP_RATING,
    ICA_XMP_TITLE,
    ICA_XMP_SUBJECT,              /* keywords */
    ICA_XMP_HIERARCHICAL_SUBJECT, /* Lightroom's: "animals|dogs" */
    ICA_XMP_TAGS_LIST,            /* digiKam's: "animals/dogs" */
    ICA_XMP_ADDED_KEYWORDS,       /* our own: keywords that this program added and may remove */
    ICA_N_XMP_PROPERTIES,
};

/* A start or end tag within rdf:RDF. The end tag of an empty element, <a/>, has no bytes. */
struct ica_xmp_tag {
    const char *name; /* the namespace, a space, and the local name */
    int depth;        /* 1 for a description, 2 for a property */
    bool is_end;
    size_t begin;
    size_t end;
};

struct ica_xmp_visitor {
    void *context;

    /* Gets a property's text, in UTF-8 without a final 0. Called once per item of a list. May be
     * NULL. */
    void (*text)(void *context, enum ica_xmp_property property, const char *text, size_t size);

    /* Gets the byte range of a property's element, after its texts. Not called for properties
     * written as attributes. May be NULL. */
    void (*element)(void *context, enum ica_xmp_property property, size_t begin, size_t end);

    /* Every text at any depth, known or not, under the name of the innermost property or field that
     * holds it: the namespace, a space, and the local name. NULL: not wanted. */
    void (*value)(void *context, const char *name, const char *text, size_t size);

    /* Gets an element's start tag before its values, and its end tag after them. May be NULL. */
    void (*tag)(void *context, const struct ica_xmp_tag *tag);
};

/* The result of parsing a packet. */
struct ica_xmp_packet {
    bool is_whole;    /* well-formed XML in UTF-8, without references between its parts */
    size_t insert_at; /* offset at which to insert an rdf:Description; 0 = none */
};

struct ica_xmp_bytes {
    const uint8_t *data;
    size_t size;
};

/* The XML of a packet, without the blanks and zeros that files put around it. */
struct ica_xmp_bytes ica_xmp_trim(struct ica_xmp_bytes packet);

/* Visit a packet's properties in order, up to the first error. Entity and other DTD declarations,
 * which XMP never has, are errors. */
struct ica_xmp_packet ica_xmp_visit(const uint8_t *bytes, size_t size,
                                    const struct ica_xmp_visitor *visitor);

/* The namespace of a known property, and its name with the usual prefix: "dc:subject". */
const char *ica_xmp_namespace(enum ica_xmp_property property);
const char *ica_xmp_name(enum ica_xmp_property property);

#endif
