/* SPDX-License-Identifier: Apache-2.0 */
/* Parses an XMP packet with Expat, and passes its properties to callbacks.
 *
 * Properties are the child elements or attributes of each rdf:Description in rdf:RDF. Deeper nodes
 * belong to lists, whose items are texts, or to structures, which only the `value` callback
 * sees. */
#include "support/xmp/xmp_visit.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "support/xmp/xml_text.h"

#define SEPARATOR ' ' /* between namespace and name; never occurs in a namespace */
#define RDF       "http://www.w3.org/1999/02/22-rdf-syntax-ns#"
#define EXIF      "http://ns.adobe.com/exif/1.0/"
#define TIFF      "http://ns.adobe.com/tiff/1.0/"
#define DC        "http://purl.org/dc/elements/1.1/"

#define UTF16_MARK 0xfe /* a UTF-16 byte order mark begins with 0xfe or 0xff */

/* Nesting depth below rdf:RDF. */
enum depth { DESCRIPTION = 1, PROPERTY, LIST, ITEM };

static const struct {
    const char *space;
    const char *name;
} known[ICA_N_XMP_PROPERTIES] = {
    [ICA_XMP_UNKNOWN] = {"", ""},
    [ICA_XMP_DATE_TIME_ORIGINAL] = {EXIF, "exif:DateTimeOriginal"},
    [ICA_XMP_DATE_CREATED] = {"http://ns.adobe.com/photoshop/1.0/", "photoshop:DateCreated"},
    [ICA_XMP_DATE_TIME_DIGITIZED] = {EXIF, "exif:DateTimeDigitized"},
    [ICA_XMP_CREATE_DATE] = {"http://ns.adobe.com/xap/1.0/", "xmp:CreateDate"},
    [ICA_XMP_LATITUDE] = {EXIF, "exif:GPSLatitude"},
    [ICA_XMP_LONGITUDE] = {EXIF, "exif:GPSLongitude"},
    [ICA_XMP_LATITUDE_SIDE] = {EXIF, "exif:GPSLatitudeRef"},
    [ICA_XMP_LONGITUDE_SIDE] = {EXIF, "exif:GPSLongitudeRef"},
    [ICA_XMP_MAKE] = {TIFF, "tiff:Make"},
    [ICA_XMP_MODEL] = {TIFF, "tiff:Model"},
    [ICA_XMP_LENS] = {"http://ns.adobe.com/exif/1.0/aux/", "aux:Lens"},
    [ICA_XMP_LENS_MODEL] = {"http://cipa.jp/exif/1.0/", "exifEX:LensModel"},
    [ICA_XMP_RATING] = {"http://ns.adobe.com/xap/1.0/", "xmp:Rating"},
    [ICA_XMP_TITLE] = {DC, "dc:title"},
    [ICA_XMP_SUBJECT] = {DC, "dc:subject"},
    [ICA_XMP_HIERARCHICAL_SUBJECT] = {"http://ns.adobe.com/lightroom/1.0/",
                                      "lr:hierarchicalSubject"},
    [ICA_XMP_TAGS_LIST] = {"http://www.digikam.org/ns/1.0/", "digiKam:TagsList"},
    [ICA_XMP_ADDED_KEYWORDS] = {"urn:image-cluster-ai:xmp/1.0/", "ica:AddedKeywords"},
};

struct walk {
    XML_Parser parser;
    const struct ica_xmp_visitor *visitor;
    size_t begin;     /* offset of the XML within the packet */
    size_t insert_at; /* offset at which to insert an rdf:Description */
    int depth;        /* nesting depth; 0 = rdf:RDF itself */
    bool is_inside;   /* inside rdf:RDF */
    bool is_utf8;
    bool has_references; /* a known property refers to another node, as some old programs write */
    enum ica_xmp_property property; /* the property whose element is open */
    size_t property_at;
    bool has_children;
    char text[ICA_MAX_XMP_TEXT_BYTES];
    size_t n_text;
    bool is_leaf;     /* no element has ended since the last one began */
    char holder[160]; /* the last element that began, apart from those of RDF */
};

const char *ica_xmp_namespace(enum ica_xmp_property property)
{
    return known[property].space;
}

const char *ica_xmp_name(enum ica_xmp_property property)
{
    return known[property].name;
}

/* Whether an expanded name equals `name` in the namespace `space`. */
static bool is_name(const char *expanded, const char *space, const char *name)
{
    size_t length = strlen(space);
    return strncmp(expanded, space, length) == 0 && expanded[length] == SEPARATOR &&
           strcmp(expanded + length + 1, name) == 0;
}

static enum ica_xmp_property find_property(const char *expanded)
{
    for (int i = ICA_XMP_UNKNOWN + 1; i < ICA_N_XMP_PROPERTIES; i++) {
        if (is_name(expanded, known[i].space, strchr(known[i].name, ':') + 1)) {
            return (enum ica_xmp_property)i;
        }
    }
    return ICA_XMP_UNKNOWN;
}

static size_t position(const struct walk *walk)
{
    return walk->begin + ica_xml_event_start(walk->parser);
}

static void emit_text(const struct walk *walk)
{
    if (walk->visitor->text) {
        walk->visitor->text(walk->visitor->context, walk->property, walk->text, walk->n_text);
    }
}

static void emit_tag(const struct walk *walk, const char *name, bool is_end)
{
    if (walk->visitor->tag) {
        size_t end = position(walk) + ica_xml_event_size(walk->parser);
        const struct ica_xmp_tag tag = {name, walk->depth, is_end, position(walk), end};
        walk->visitor->tag(walk->visitor->context, &tag);
    }
}

static void visit_attributes(const struct walk *walk, const char **attributes)
{
    for (; *attributes; attributes += 2) {
        enum ica_xmp_property property = find_property(attributes[0]);
        if (property && walk->visitor->text) {
            walk->visitor->text(walk->visitor->context, property, attributes[1],
                                strlen(attributes[1]));
        }
    }
}

static void start_values(struct walk *walk, const char *name, const char **attributes)
{
    if (strncmp(name, RDF, strlen(RDF)) != 0) {
        (void)snprintf(walk->holder, sizeof walk->holder, "%s", name);
    }
    for (; *attributes && walk->visitor->value; attributes += 2) {
        walk->visitor->value(walk->visitor->context, attributes[0], attributes[1],
                             strlen(attributes[1]));
    }
    walk->is_leaf = true;
    walk->n_text = 0;
}

static void on_start(void *context, const char *name, const char **attributes)
{
    struct walk *walk = context;
    if (!walk->is_inside) {
        walk->is_inside = is_name(name, RDF, "RDF");
        return;
    }
    walk->depth++;
    emit_tag(walk, name, false);
    if (walk->depth == DESCRIPTION && is_name(name, RDF, "Description")) {
        visit_attributes(walk, attributes);
    } else if (walk->depth == PROPERTY) {
        walk->property = find_property(name);
        walk->property_at = position(walk);
        walk->has_children = false;
        for (size_t i = 0; walk->property && attributes[i]; i += 2) {
            walk->has_references |= is_name(attributes[i], RDF, "nodeID");
        }
    } else if (walk->depth > PROPERTY) {
        walk->has_children = true;
    }
    start_values(walk, name, attributes);
}

static void on_text(void *context, const char *text, int size)
{
    struct walk *walk = context;
    size_t available = sizeof walk->text - walk->n_text;
    size_t n = (size_t)size < available ? (size_t)size : available;
    if (walk->is_leaf) {
        memcpy(walk->text + walk->n_text, text, n);
        walk->n_text += n;
    }
}

static void end_property(struct walk *walk)
{
    if (!walk->has_children) {
        emit_text(walk);
    }
    if (walk->visitor->element) {
        size_t end = position(walk) + ica_xml_event_size(walk->parser);
        walk->visitor->element(walk->visitor->context, walk->property, walk->property_at, end);
    }
    walk->property = ICA_XMP_UNKNOWN;
}

static void on_end(void *context, const char *name)
{
    struct walk *walk = context;
    if (!walk->is_inside) {
        return;
    }
    if (walk->depth == 0) { /* nothing can be inserted into a self-closing rdf:RDF */
        walk->is_inside = false;
        walk->insert_at = ica_xml_event_size(walk->parser) > 0 ? position(walk) : 0;
        return;
    }
    if (walk->property && walk->depth == ITEM && is_name(name, RDF, "li")) {
        emit_text(walk);
    } else if (walk->property && walk->depth == PROPERTY) {
        end_property(walk);
    }
    if (walk->is_leaf && walk->visitor->value) {
        walk->visitor->value(walk->visitor->context, walk->holder, walk->text, walk->n_text);
    }
    emit_tag(walk, name, true);
    walk->is_leaf = false;
    walk->n_text = 0;
    walk->depth--;
}

static void on_doctype(void *context, const char *name, const char *system_id,
                       const char *public_id, int has_subset)
{
    struct walk *walk = context;
    (void)name;
    (void)system_id;
    (void)public_id;
    (void)has_subset;
    (void)XML_StopParser(walk->parser, XML_FALSE);
}

static void on_declaration(void *context, const char *version, const char *encoding, int standalone)
{
    struct walk *walk = context;
    (void)version;
    (void)standalone;
    walk->is_utf8 &= !encoding || strcasecmp(encoding, "UTF-8") == 0;
}

/* Packets are often padded with blanks or zeros. */
static bool is_padding(uint8_t byte)
{
    return byte == 0 || isspace(byte);
}

static bool may_be_utf8(struct ica_xmp_bytes packet)
{
    return packet.size > 0 && packet.data[0] < UTF16_MARK;
}

struct ica_xmp_bytes ica_xmp_trim(struct ica_xmp_bytes packet)
{
    while (may_be_utf8(packet) && is_padding(packet.data[packet.size - 1])) {
        packet.size--;
    }
    while (packet.size > 0 && isspace(*packet.data)) {
        packet.data++;
        packet.size--;
    }
    return packet;
}

struct ica_xmp_packet ica_xmp_visit(const uint8_t *bytes, size_t size,
                                    const struct ica_xmp_visitor *visitor)
{
    const struct ica_xmp_bytes xml = ica_xmp_trim((struct ica_xmp_bytes){bytes, size});
    if (xml.size == 0) {
        return (struct ica_xmp_packet){0};
    }
    struct walk walk = {
        .visitor = visitor, .is_utf8 = may_be_utf8(xml), .begin = (size_t)(xml.data - bytes)};
    size = xml.size;
    walk.parser = size <= ICA_MAX_XMP_BYTES ? XML_ParserCreateNS(NULL, SEPARATOR) : NULL;
    if (!walk.parser) {
        return (struct ica_xmp_packet){0};
    }
    XML_SetUserData(walk.parser, &walk);
    XML_SetElementHandler(walk.parser, on_start, on_end);
    XML_SetCharacterDataHandler(walk.parser, on_text);
    XML_SetStartDoctypeDeclHandler(walk.parser, on_doctype);
    XML_SetXmlDeclHandler(walk.parser, on_declaration);
    bool ok = XML_Parse(walk.parser, (const char *)bytes + walk.begin, (int)size, XML_TRUE) ==
              XML_STATUS_OK;
    XML_ParserFree(walk.parser);
    return (struct ica_xmp_packet){.is_whole = ok && walk.is_utf8 && !walk.has_references,
                                   .insert_at = walk.insert_at};
}
