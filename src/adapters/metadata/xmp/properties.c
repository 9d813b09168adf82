/* SPDX-License-Identifier: Apache-2.0 */
/* Copies XMP properties between packets, or erases them. An element is copied byte for byte, into
 * an rdf:Description that declares all namespaces that were in scope around it. */
#include "adapters/metadata/xmp/properties.h"

#include <stdlib.h>
#include <string.h>

#include "support/xmp/xml_text.h"

#define SEPARATOR      ' '
#define RDF            "http://www.w3.org/1999/02/22-rdf-syntax-ns#"
#define MAX_NAMESPACES 256

/* Nesting depth below rdf:RDF. */
enum depth { OUTSIDE = -1, DESCRIPTION = 1, PROPERTY };

struct walk {
    XML_Parser parser;
    struct ica_xmp_bytes xml;
    struct ica_xmp_properties *properties;
    struct ica_text_set *names; /* collects the names of the properties found */
    bool is_copying;            /* copy the properties that are not yet in `names` */
    bool skips_dates;
    const struct ica_text_set *unwanted; /* If set, these are erased and nothing is copied. */
    uint8_t *erasable;                   /* a writable copy of `xml` */
    struct {
        char *prefix; /* owned; "" for the default namespace */
        char *space;  /* owned */
    } scope[MAX_NAMESPACES];
    size_t n_scope;
    int depth;
    size_t description_at;  /* offset of the open description in `copied` */
    bool has_copies;        /* a property was copied into the open description */
    size_t property_at;     /* offset of the open property in the packet; 0 if it is not copied */
    struct ica_writer *out; /* into `properties->copied` */
};

/* ---- Names ---- */

/* Expat gives "NAMESPACE NAME PREFIX"; this is the length without the prefix. */
static size_t key_length(const char *name)
{
    const char *first = strchr(name, SEPARATOR);
    const char *second = first ? strchr(first + 1, SEPARATOR) : NULL;
    return second ? (size_t)(second - name) : strlen(name);
}

static bool is_key(const char *name, const char *key)
{
    return key_length(name) == strlen(key) && strncmp(name, key, strlen(key)) == 0;
}

static bool is_property(const char *name, enum ica_xmp_property property)
{
    char key[128];
    (void)snprintf(key, sizeof key, "%s %s", ica_xmp_namespace(property),
                   strchr(ica_xmp_name(property), ':') + 1);
    return is_key(name, key);
}

static bool is_taken_date(const char *name)
{
    return is_property(name, ICA_XMP_DATE_TIME_ORIGINAL) || is_property(name, ICA_XMP_DATE_CREATED);
}

static bool is_date(const char *name)
{
    return is_taken_date(name) || is_property(name, ICA_XMP_DATE_TIME_DIGITIZED) ||
           is_property(name, ICA_XMP_CREATE_DATE);
}

static bool has_any(const struct ica_text_set *names, bool (*is_wanted)(const char *name))
{
    const char *name = ica_text_set_next(names, NULL);
    while (name && !is_wanted(name)) {
        name = ica_text_set_next(names, name);
    }
    return name != NULL;
}

/* Keywords are merged elsewhere. An orientation in XMP is often stale, and would override EXIF's.
 */
static bool is_excluded(const struct walk *walk, const char *name)
{
    return is_property(name, ICA_XMP_SUBJECT) || is_property(name, ICA_XMP_HIERARCHICAL_SUBJECT) ||
           is_property(name, ICA_XMP_TAGS_LIST) || is_property(name, ICA_XMP_ADDED_KEYWORDS) ||
           is_key(name, "http://ns.adobe.com/tiff/1.0/ Orientation") ||
           is_key(name, "http://ns.adobe.com/xmp/note/ HasExtendedXMP") ||
           (walk->skips_dates && is_date(name));
}

/* Note a property, and say whether it is to be copied or erased. */
static bool select_property(struct walk *walk, const char *name)
{
    if (walk->unwanted) {
        return ica_text_set_has(walk->unwanted, name, key_length(name));
    }
    size_t n_before = walk->names->n;
    if (walk->out->status || (walk->is_copying && is_excluded(walk, name))) {
        return false;
    }
    walk->out->status = ica_text_set_add(walk->names, name, key_length(name), walk->out->err);
    bool is_copied = walk->is_copying && walk->names->n > n_before;
    walk->has_copies |= is_copied;
    return is_copied;
}

/* ---- Writing ---- */

void ica_xmp_begin_description(const struct ica_xmp_properties *properties, struct ica_writer *out)
{
    ica_write_text(out, " <rdf:Description " ICA_XMLNS_RDF " rdf:about");
    ica_write_xml_value(out, ica_buffer_text(&properties->about));
}

static void put_attribute(struct ica_writer *out, const char *prefix, const char *name,
                          size_t length, const char *value)
{
    ica_write(out, "\n    %s%s%.*s", prefix, length ? ":" : "", (int)length, name);
    ica_write_xml_value(out, value);
}

static void put_namespaces(struct walk *walk)
{
    for (size_t i = 0; i < walk->n_scope; i++) {
        const char *prefix = walk->scope[i].prefix;
        bool is_hidden = strcmp(prefix, "rdf") == 0;
        for (size_t later = i + 1; later < walk->n_scope; later++) {
            is_hidden |= strcmp(walk->scope[later].prefix, prefix) == 0;
        }
        if (!is_hidden) {
            put_attribute(walk->out, "xmlns", prefix, strlen(prefix), walk->scope[i].space);
        }
    }
}

/* Expat does not say where an attribute stands, so this searches the start tag, which is well
 * formed. */
static void erase_attribute(struct walk *walk, const char *prefix, const char *name, size_t length)
{
    static const char blanks[] = " \t\r\n";
    char *at = (char *)walk->erasable + ica_xml_event_start(walk->parser);
    size_t n = strlen(prefix);
    at += strcspn(at, blanks);
    for (at += strspn(at, blanks); !strchr("/>", *at); at += strspn(at, blanks)) {
        char *quote = strpbrk(at, "'\"");
        char *end = strchr(quote + 1, *quote) + 1;
        if (strncmp(at, prefix, n) == 0 && at[n] == ':' && strncmp(at + n + 1, name, length) == 0 &&
            strchr("= \t\r\n", at[n + 1 + length])) {
            memset(at, ' ', (size_t)(end - at));
        }
        at = end;
    }
}

/* ---- Reading ---- */

static void begin_description(struct walk *walk, const char **attributes)
{
    struct ica_xmp_properties *properties = walk->properties;
    walk->description_at = properties->copied.size;
    walk->has_copies = false;
    if (walk->is_copying) {
        ica_xmp_begin_description(properties, walk->out);
        put_namespaces(walk);
    }
    for (; *attributes; attributes += 2) {
        const char *name = attributes[0];
        size_t length = key_length(name);
        bool is_about = is_key(name, RDF " about") || is_key(name, "about");
        if (is_about && walk->names == &properties->names && !walk->is_copying &&
            properties->about.size == 0 && !walk->out->status) {
            walk->out->status =
                ica_buffer_append_text(&properties->about, attributes[1], walk->out->err);
        }
        if (name[length] && strncmp(name, RDF, strlen(RDF)) != 0 && select_property(walk, name)) {
            const char *local = strchr(name, SEPARATOR) + 1;
            if (walk->unwanted) {
                erase_attribute(walk, name + length + 1, local, (size_t)(name + length - local));
            } else {
                put_attribute(walk->out, name + length + 1, local, (size_t)(name + length - local),
                              attributes[1]);
            }
        }
    }
    if (walk->is_copying) {
        ica_write_text(walk->out, ">");
    }
}

static void on_start(void *context, const char *name, const char **attributes)
{
    struct walk *walk = context;
    if (walk->depth == OUTSIDE) {
        walk->depth = is_key(name, RDF " RDF") ? 0 : OUTSIDE;
    } else if (++walk->depth == DESCRIPTION) {
        begin_description(walk, attributes);
    } else if (walk->depth == PROPERTY) {
        walk->property_at = select_property(walk, name) ? ica_xml_event_start(walk->parser) : 0;
    }
}

static void on_end(void *context, const char *name)
{
    struct walk *walk = context;
    struct ica_buffer *copied = &walk->properties->copied;
    (void)name;
    if (walk->depth == PROPERTY && walk->property_at) {
        size_t end = ica_xml_event_start(walk->parser) + ica_xml_event_size(walk->parser);
        if (walk->unwanted) {
            memset(walk->erasable + walk->property_at, ' ', end - walk->property_at);
        } else {
            ica_write_text(walk->out, "\n   ");
            ica_write_bytes(walk->out, walk->xml.data + walk->property_at, end - walk->property_at);
        }
    } else if (walk->depth == DESCRIPTION && walk->has_copies) {
        ica_write_text(walk->out, "\n  </rdf:Description>\n ");
    } else if (walk->depth == DESCRIPTION) {
        copied->size = walk->description_at;
    }
    walk->depth -= walk->depth != OUTSIDE;
}

static void on_namespace(void *context, const char *prefix, const char *space)
{
    struct walk *walk = context;
    prefix = prefix ? prefix : "";
    space = space ? space : "";
    if (walk->out->status) {
        return;
    }
    if (walk->n_scope == MAX_NAMESPACES ||
        (strcmp(prefix, "rdf") == 0 && strcmp(space, RDF) != 0)) {
        walk->out->status = ica_error_set(walk->out->err, ICA_EUNAVAILABLE,
                                          "The XMP data uses unsupported namespaces.");
        return;
    }
    walk->scope[walk->n_scope].prefix = strdup(prefix);
    walk->scope[walk->n_scope++].space = strdup(space);
    if (!walk->scope[walk->n_scope - 1].prefix || !walk->scope[walk->n_scope - 1].space) {
        walk->out->status = ica_error_nomem(walk->out->err, "XMP");
    }
}

static void on_namespace_end(void *context, const char *prefix)
{
    struct walk *walk = context;
    (void)prefix;
    if (walk->n_scope > 0) {
        free(walk->scope[--walk->n_scope].prefix);
        free(walk->scope[walk->n_scope].space);
    }
}

static enum ica_status run(struct walk *walk, struct ica_xmp_bytes packet)
{
    walk->xml = ica_xmp_trim(packet);
    walk->depth = OUTSIDE;
    walk->parser = XML_ParserCreateNS(NULL, SEPARATOR);
    if (!walk->parser) {
        return ica_error_nomem(walk->out->err, "XMP");
    }
    XML_SetUserData(walk->parser, walk);
    XML_SetReturnNSTriplet(walk->parser, XML_TRUE);
    XML_SetElementHandler(walk->parser, on_start, on_end);
    XML_SetNamespaceDeclHandler(walk->parser, on_namespace, on_namespace_end);
    bool is_parsed = XML_Parse(walk->parser, (const char *)walk->xml.data, (int)walk->xml.size,
                               XML_TRUE) == XML_STATUS_OK;
    XML_ParserFree(walk->parser);
    while (walk->n_scope > 0) {
        on_namespace_end(walk, NULL);
    }
    return walk->out->status || is_parsed ? walk->out->status
                                          : ica_error_nomem(walk->out->err, "XMP");
}

enum ica_status ica_xmp_properties_init(struct ica_xmp_properties *properties,
                                        struct ica_xmp_bytes target, struct ica_error *err)
{
    struct walk walk = {.properties = properties,
                        .names = &properties->names,
                        .out = ICA_WRITER(&properties->copied, err)};
    properties->names = (struct ica_text_set){0};
    ica_buffer_init(&properties->about, ICA_MAX_XMP_TEXT_BYTES);
    ica_buffer_init(&properties->copied, ICA_MAX_XMP_BYTES);
    return run(&walk, target);
}

/* Readers prefer any date of a sidecar to the photo's EXIF. So dates are copied only if the target
 * has none, which may be a correction, and if the source says when the photo was taken. */
enum ica_status ica_xmp_properties_copy(struct ica_xmp_properties *properties,
                                        struct ica_xmp_bytes source, struct ica_error *err)
{
    struct ica_text_set names = {0};
    struct walk walk = {
        .properties = properties, .names = &names, .out = ICA_WRITER(&properties->copied, err)};
    enum ica_status status = run(&walk, source);
    walk.skips_dates = has_any(&properties->names, is_date) || !has_any(&names, is_taken_date);
    walk.names = &properties->names;
    walk.is_copying = true;
    ica_text_set_clear(&names);
    return status ? status : run(&walk, source);
}

enum ica_status ica_xmp_properties_erase(struct ica_xmp_bytes packet,
                                         const struct ica_text_set *keys, struct ica_buffer *out,
                                         struct ica_error *err)
{
    enum ica_status status = ica_buffer_append(out, packet.data, packet.size, err);
    if (status) {
        return status;
    }
    struct ica_xmp_properties unused = {0};
    struct walk walk = {.properties = &unused,
                        .unwanted = keys,
                        .erasable = out->data + (ica_xmp_trim(packet).data - packet.data),
                        .out = ICA_WRITER(&unused.copied, err)};
    return run(&walk, packet);
}

void ica_xmp_properties_clear(struct ica_xmp_properties *properties)
{
    ica_text_set_clear(&properties->names);
    ica_buffer_clear(&properties->about);
    ica_buffer_clear(&properties->copied);
}
