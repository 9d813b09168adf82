/* SPDX-License-Identifier: Apache-2.0 */
/* Reads and writes XMP sidecars: keywords, captions, place names, and corrected dates and
 * positions.
 *
 * Replaces the keyword lists in a sidecar's text and leaves all other bytes unchanged. New lists
 * get their own rdf:Description. Each element declares its namespaces, so the surrounding prefixes
 * do not matter. */
#include "adapters/metadata/xmp/xmp_sidecar.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/metadata/xmp/properties.h"
#include "adapters/metadata/xmp/sidecar_parts.h"
#include "base/memory.h"
#include "domain/image/exif.h"
#include "domain/image/image.h"
#include "domain/image/photo_date.h"
#include "domain/image/photo_facts.h"
#include "domain/image/photo_notes.h"
#include "domain/places/gazetteer.h"
#include "support/xmp/embedded_metadata.h"
#include "support/xmp/xml_text.h"
#include "support/xmp/xmp_visit.h"

/* ---- Place names ----------------------------------------------------------------------------- */

#define PHOTOSHOP "http://ns.adobe.com/photoshop/1.0/"
#define IPTC_CORE "http://iptc.org/std/Iptc4xmpCore/1.0/xmlns/"

/* Append city, state, country and country code to `properties->copied`, as the IPTC Core properties
 * that Lightroom, digiKam and darktable show. Skipped if the target or a source has one of them,
 * since a mix could be contradictory. With `replaces`, the caller erases the old names and these
 * are always added. */
static enum ica_status add_place_names(struct ica_xmp_properties *properties,
                                       const struct ica_location *location, bool replaces,
                                       struct ica_error *err)
{
    const struct {
        const char *key;
        const char *name;
        const char *value;
    } rows[] = {
        {PHOTOSHOP " City", "photoshop:City", location->town.name},
        {PHOTOSHOP " State", "photoshop:State", location->region.name},
        {PHOTOSHOP " Country", "photoshop:Country", location->country.name},
        {IPTC_CORE " CountryCode", "Iptc4xmpCore:CountryCode", location->country.country_code},
    };
    const size_t n_rows = ICA_ARRAY_LEN(rows);
    for (size_t i = 0; i < n_rows && !replaces; i++) {
        if (ica_text_set_has(&properties->names, rows[i].key, strlen(rows[i].key))) {
            return ICA_OK;
        }
    }
    struct ica_writer *out = ICA_WRITER(&properties->copied, err);
    ica_xmp_begin_description(properties, out);
    ica_write_text(out, "\n    xmlns:photoshop=\"" PHOTOSHOP "\""
                        "\n    xmlns:Iptc4xmpCore=\"" IPTC_CORE "\"");
    for (size_t i = 0; i < n_rows; i++) {
        if (*rows[i].value) {
            ica_write(out, "\n    %s", rows[i].name);
            ica_write_xml_value(out, rows[i].value);
        }
    }
    ica_write_text(out, "/>\n ");
    return out->status;
}

/* ---- The caption ----------------------------------------------------------------------------- */

#define DUBLIN_CORE "http://purl.org/dc/elements/1.1/"

static enum ica_status add_caption(struct ica_xmp_properties *properties, const char *text,
                                   struct ica_error *err)
{
    static const char key[] = DUBLIN_CORE " description";
    if (ica_text_set_has(&properties->names, key, strlen(key))) {
        return ICA_OK;
    }
    struct ica_writer *out = ICA_WRITER(&properties->copied, err);
    ica_xmp_begin_description(properties, out);
    ica_write_text(out, "\n    xmlns:dc=\"" DUBLIN_CORE "\">"
                        "\n   <dc:description><rdf:Alt><rdf:li xml:lang=\"x-default\">");
    ica_write_xml_text(out, text);
    ica_write_text(out, "</rdf:li></rdf:Alt></dc:description>\n  </rdf:Description>\n ");
    return out->status;
}

/* ---- Corrected dates and positions ----------------------------------------------------------- */

#define EXIF           "http://ns.adobe.com/exif/1.0/"
#define IPTC_EXTENSION "http://iptc.org/std/Iptc4xmpExt/2008-02-29/"
#define SAME_PLACE_KM  0.001

static const char *const date_keys[] = {EXIF " DateTimeOriginal", PHOTOSHOP " DateCreated", NULL};
static const char *const place_keys[] = {
    EXIF " GPSLatitude",
    EXIF " GPSLongitude",
    EXIF " GPSLatitudeRef",
    EXIF " GPSLongitudeRef",
    PHOTOSHOP " City",
    PHOTOSHOP " State",
    PHOTOSHOP " Country",
    IPTC_CORE " CountryCode",
    IPTC_CORE " Location",
    IPTC_EXTENSION " LocationCreated",
    IPTC_EXTENSION " LocationShown",
    NULL,
};

static enum ica_status add_keys(struct ica_text_set *set, const char *const keys[],
                                struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (; *keys && !status; keys++) {
        status = ica_text_set_add(set, *keys, strlen(*keys), err);
    }
    return status;
}

/* immich ignores a date without a time, so only DateCreated says how much of it is known. */
static void write_date(struct ica_writer *out, const struct ica_xmp_properties *properties,
                       const struct ica_image_info *info)
{
    char date[ICA_TAKEN_AT_SIZE];
    ica_image_date(info, date);
    int n_known = ica_date_length(ica_date_precision(info->taken_at));
    const char *offset = info->facts.utc_offset;
    ica_xmp_begin_description(properties, out);
    ica_write(out,
              "\n    xmlns:exif=\"" EXIF "\""
              "\n    xmlns:photoshop=\"" PHOTOSHOP "\""
              "\n    exif:DateTimeOriginal=\"%s%s\""
              "\n    photoshop:DateCreated=\"%.*s%s\"/>\n ",
              date, offset, n_known, date, offset);
}

static void write_position(struct ica_writer *out, const struct ica_xmp_properties *properties,
                           const struct ica_photo_facts *at)
{
    double north = fabs(at->latitude);
    double east = fabs(at->longitude);
    ica_xmp_begin_description(properties, out);
    ica_write(out,
              "\n    xmlns:exif=\"" EXIF "\""
              "\n    exif:GPSLatitude=\"%d,%.6f%c\""
              "\n    exif:GPSLongitude=\"%d,%.6f%c\"/>\n ",
              (int)north, 60 * fmod(north, 1), at->latitude < 0 ? 'S' : 'N', (int)east,
              60 * fmod(east, 1), at->longitude < 0 ? 'W' : 'E');
}

/* Copy the whole `packet` to the empty `out`, and erase what `corrected` replaces. The new values
 * go to `properties`, and no later source can bring the old ones back. Offsets stay the same. Fails
 * as ica_xmp_properties_init() does.
 *
 * What the sidecar says already is left alone, so that repeated exports do not make it grow. */
static enum ica_status write_corrections(struct ica_xmp_properties *properties,
                                         struct ica_xmp_bytes packet,
                                         const struct ica_image_info *corrected,
                                         const struct ica_location *location,
                                         struct ica_buffer *out, struct ica_error *err)
{
    const struct ica_photo_facts *at = &corrected->facts;
    struct ica_image_info recorded = {0};
    char *notes = NULL;
    ica_xmp_read(packet.data, packet.size, &recorded, &notes);
    free(notes);
    struct ica_text_set replaced = {0};
    struct ica_writer *copied = ICA_WRITER(&properties->copied, err);
    if (*corrected->taken_at && (recorded.facts.date_kind != ICA_DATE_TAKEN ||
                                 strcmp(recorded.taken_at, corrected->taken_at) != 0)) {
        ICA_WRITE_WITH(copied, add_keys(&replaced, date_keys, err));
        ICA_WRITE_WITH(copied, add_keys(&properties->names, date_keys, err));
        write_date(copied, properties, corrected);
    }
    if (at->has_place &&
        ica_photo_distance_km(&recorded.facts, at->latitude, at->longitude) > SAME_PLACE_KM) {
        ICA_WRITE_WITH(copied, add_keys(&replaced, place_keys, err));
        ICA_WRITE_WITH(copied, add_keys(&properties->names, place_keys, err));
        write_position(copied, properties, at);
        if (location) {
            ICA_WRITE_WITH(copied, add_place_names(properties, location, true, err));
        }
    }
    enum ica_status status =
        copied->status ? copied->status : ica_xmp_properties_erase(packet, &replaced, out, err);
    ica_text_set_clear(&replaced);
    return status;
}

/* ---- Reading and writing sidecars ------------------------------------------------------------ */

/* marks sidecars from before ICA_LIST_ADDED */
#define EARLIER_TOOLKIT "x:xmptk=\"Image Cluster AI\""

/* A sidecar without keywords; the suffix of the photo is to be filled in. */
static const char blank[] =
    "<?xpacket begin=\"\xef\xbb\xbf\" id=\"W5M0MpCehiHzreSzNTczkc9d\"?>\n"
    "<x:xmpmeta xmlns:x=\"adobe:ns:meta/\" x:xmptk=\"image-cluster-ai\">\n"
    " <rdf:RDF " ICA_XMLNS_RDF ">\n"
    "  <rdf:Description rdf:about=\"\" xmlns:photoshop=\"http://ns.adobe.com/photoshop/1.0/\">\n"
    "   <photoshop:SidecarForExtension>%s</photoshop:SidecarForExtension>\n"
    "  </rdf:Description>\n"
    " </rdf:RDF>\n"
    "</x:xmpmeta>\n"
    "<?xpacket end=\"w\"?>\n";

static const enum ica_xmp_property properties[ICA_N_KEYWORD_LISTS] = {
    [ICA_LIST_FLAT] = ICA_XMP_SUBJECT,
    [ICA_LIST_BARS] = ICA_XMP_HIERARCHICAL_SUBJECT,
    [ICA_LIST_SLASHES] = ICA_XMP_TAGS_LIST,
    [ICA_LIST_ADDED] = ICA_XMP_ADDED_KEYWORDS,
};

struct sidecar {
    const uint8_t *bytes;
    size_t size;
    size_t insert_at;
    struct ica_text_set before[ICA_N_KEYWORD_LISTS];
    struct ica_text_set after[ICA_N_KEYWORD_LISTS];
    struct {
        size_t begin;
        size_t end; /* 0 = there is no such list */
    } elements[ICA_N_KEYWORD_LISTS];
    struct ica_xmp_properties properties;
    enum ica_status status; /* failure in a visitor callback */
};

static void read(const uint8_t *bytes, size_t size, struct ica_image_info *info, char **notes)
{
    struct ica_image_info recorded = {.orientation = info->orientation};
    char *recorded_notes = NULL;
    ica_xmp_read(bytes, size, &recorded, &recorded_notes);
    ica_photo_complete(&recorded, info);
    memcpy(info->taken_at, recorded.taken_at, sizeof info->taken_at);
    info->facts = recorded.facts;
    if (recorded_notes) {
        ica_notes_complete(&recorded_notes, *notes);
        free(*notes);
        *notes = recorded_notes;
    }
}

/* Which list the property is; ICA_N_KEYWORD_LISTS for others. */
static size_t find_list(enum ica_xmp_property property)
{
    size_t list = 0;
    while (list < ICA_N_KEYWORD_LISTS && properties[list] != property) {
        list++;
    }
    return list;
}

static void on_text(void *context, enum ica_xmp_property property, const char *text, size_t size)
{
    struct sidecar *sidecar = context;
    size_t list = find_list(property);
    if (list < ICA_N_KEYWORD_LISTS && !sidecar->status) {
        char keyword[ICA_MAX_XMP_TEXT_BYTES];
        ica_photo_text(text, size, keyword, sizeof keyword);
        sidecar->status = size < sizeof keyword ? ica_text_set_add(&sidecar->before[list], keyword,
                                                                   strlen(keyword), NULL)
                                                : ICA_ETOOLARGE;
    }
}

static void on_element(void *context, enum ica_xmp_property property, size_t begin, size_t end)
{
    struct sidecar *sidecar = context;
    size_t list = find_list(property);
    if (list < ICA_N_KEYWORD_LISTS) {
        sidecar->elements[list].begin = begin;
        sidecar->elements[list].end = end;
    }
}

/* Read the lists of a packet, and add what stays of them to `kept`. */
static enum ica_status read_lists(struct sidecar *packet, const char *top,
                                  struct ica_text_set kept[ICA_N_KEYWORD_LISTS],
                                  struct ica_error *err)
{
    const struct ica_xmp_visitor visitor = {
        .context = packet, .text = on_text, .element = on_element};
    if (packet->size > ICA_MAX_XMP_BYTES) {
        return ica_error_set(err, ICA_ETOOLARGE, "The XMP data has %zu bytes; the limit is %zu.",
                             packet->size, ICA_MAX_XMP_BYTES);
    }
    struct ica_xmp_packet found = ica_xmp_visit(packet->bytes, packet->size, &visitor);
    packet->insert_at = found.insert_at;
    if (!found.is_whole) {
        return ica_error_set(err, ICA_ECORRUPT, "The XMP data is damaged or not UTF-8.");
    }
    if (packet->status) {
        return ica_error_set(err, packet->status,
                             "The keywords exceed the limit of %d bytes each, or %d in total.",
                             ICA_MAX_XMP_TEXT_BYTES - 1, ICA_MAX_TEXT_SET_BYTES);
    }
    bool is_earlier = !packet->before[ICA_LIST_ADDED].n &&
                      memmem(packet->bytes, packet->size, EARLIER_TOOLKIT, strlen(EARLIER_TOOLKIT));
    return ica_keywords_keep(packet->before, is_earlier ? top : NULL, kept, err);
}

static enum ica_status open_sidecar(struct sidecar *sidecar, const char *top, struct ica_error *err)
{
    enum ica_status status = read_lists(sidecar, top, sidecar->after, err);
    if (!status && !sidecar->insert_at) {
        return ica_error_set(err, ICA_ECORRUPT, "The sidecar is not an XMP file.");
    }
    for (size_t i = 0; i < ICA_N_KEYWORD_LISTS && !status; i++) {
        if (sidecar->before[i].n && !sidecar->elements[i].end) {
            return ica_error_set(err, ICA_EUNAVAILABLE, "The XMP property %s is not a list.",
                                 ica_xmp_name(properties[i]));
        }
    }
    const struct ica_xmp_bytes packet = {sidecar->bytes, sidecar->size};
    return status ? status : ica_xmp_properties_init(&sidecar->properties, packet, err);
}

static void clear_sidecar(struct sidecar *sidecar)
{
    for (size_t i = 0; i < ICA_N_KEYWORD_LISTS; i++) {
        ica_text_set_clear(&sidecar->before[i]);
        ica_text_set_clear(&sidecar->after[i]);
    }
    ica_xmp_properties_clear(&sidecar->properties);
}

static enum ica_status add_source(struct sidecar *sidecar, const struct ica_buffer *packet,
                                  const char *top, struct ica_error *err)
{
    struct sidecar source = {.bytes = packet->data, .size = packet->size};
    enum ica_status status = read_lists(&source, top, sidecar->after, err);
    clear_sidecar(&source);
    return status
               ? status
               : ica_xmp_properties_copy(&sidecar->properties,
                                         (struct ica_xmp_bytes){packet->data, packet->size}, err);
}

/* The element of a list, or nothing if that is empty. */
static void write_list(struct ica_writer *out, const struct sidecar *sidecar, size_t list)
{
    const char *name = ica_xmp_name(properties[list]);
    const char *kind = list == ICA_LIST_SLASHES ? "Seq" : "Bag";
    const char *item = NULL;
    if (sidecar->after[list].n == 0) {
        return;
    }
    ica_write(out, "<%s xmlns:%.*s=\"%s\"\n    " ICA_XMLNS_RDF ">\n    <rdf:%s>\n", name,
              (int)strcspn(name, ":"), name, ica_xmp_namespace(properties[list]), kind);
    while ((item = ica_text_set_next(&sidecar->after[list], item))) {
        ica_write_text(out, "     <rdf:li>");
        ica_write_xml_text(out, item);
        ica_write_text(out, "</rdf:li>\n");
    }
    ica_write(out, "    </rdf:%s>\n   </%s>", kind, name);
}

/* The list whose element comes first after `at` and has changed; ICA_N_KEYWORD_LISTS if none does.
 */
static size_t next_changed(const struct sidecar *sidecar, size_t at)
{
    size_t next = ICA_N_KEYWORD_LISTS;
    for (size_t i = 0; i < ICA_N_KEYWORD_LISTS; i++) {
        bool comes = sidecar->elements[i].end && sidecar->elements[i].begin >= at &&
                     !ica_text_set_equals(&sidecar->before[i], &sidecar->after[i]);
        if (comes && (next == ICA_N_KEYWORD_LISTS ||
                      sidecar->elements[i].begin < sidecar->elements[next].begin)) {
            next = i;
        }
    }
    return next;
}

/* A description with the lists that are new, if there are any. */
static void write_new_lists(struct ica_writer *out, const struct sidecar *sidecar)
{
    bool is_open = false;
    for (size_t i = 0; i < ICA_N_KEYWORD_LISTS; i++) {
        if (sidecar->elements[i].end || sidecar->after[i].n == 0) {
            continue;
        }
        if (!is_open) {
            ica_xmp_begin_description(&sidecar->properties, out);
            ica_write_text(out, ">");
            is_open = true;
        }
        ica_write_text(out, "\n   ");
        write_list(out, sidecar, i);
    }
    if (is_open) {
        ica_write_text(out, "\n  </rdf:Description>\n ");
    }
}

static enum ica_status assemble(struct ica_writer *out, const struct sidecar *sidecar)
{
    size_t at = 0;
    size_t list;
    while ((list = next_changed(sidecar, at)) < ICA_N_KEYWORD_LISTS) {
        ica_write_bytes(out, sidecar->bytes + at, sidecar->elements[list].begin - at);
        write_list(out, sidecar, list);
        at = sidecar->elements[list].end;
    }
    ica_write_bytes(out, sidecar->bytes + at, sidecar->insert_at - at);
    ica_write_bytes(out, sidecar->properties.copied.data, sidecar->properties.copied.size);
    write_new_lists(out, sidecar);
    ica_write_bytes(out, sidecar->bytes + sidecar->insert_at, sidecar->size - sidecar->insert_at);
    return out->status;
}

/* Write the initial content of a new sidecar. */
static enum ica_status make_blank(const char *image, struct ica_buffer *out, struct ica_error *err)
{
    const char *dot = strrchr(image, '.');
    char suffix[16];
    ica_photo_text(dot ? dot + 1 : "", dot ? strlen(dot + 1) : 0, suffix, sizeof suffix);
    return ica_buffer_printf(out, err, blank, strpbrk(suffix, "&<>/") ? "" : suffix);
}

static enum ica_status write(const char *image, const uint8_t *bytes, size_t size,
                             const struct ica_keyword_change *change, struct ica_buffer *out,
                             struct ica_error *err)
{
    struct ica_buffer made = {.max_bytes = ICA_MAX_XMP_BYTES};
    enum ica_status status = size ? ICA_OK : make_blank(image, &made, err);
    if (size && change->faces) { /* earlier faces of ours would keep a source's from being copied */
        status = ica_buffer_append(&made, bytes, size, err);
        status = status ? status : ica_face_regions_remove(&made, err);
    }
    struct sidecar sidecar = {.bytes = made.size ? made.data : bytes,
                              .size = made.size ? made.size : size};
    status = status ? status : open_sidecar(&sidecar, change->top, err);
    struct ica_buffer erased = {.max_bytes = ICA_MAX_XMP_BYTES};
    if (!status && change->corrected) {
        status = write_corrections(&sidecar.properties,
                                   (struct ica_xmp_bytes){sidecar.bytes, sidecar.size},
                                   change->corrected, change->location, &erased, err);
        sidecar.bytes = erased.data;
    }
    for (size_t i = 0; i < change->n_sources && !status; i++) {
        const struct ica_buffer *source = change->sources[i];
        status = source->size ? add_source(&sidecar, source, change->top, err) : ICA_OK;
    }
    if (!status && change->location) {
        status = add_place_names(&sidecar.properties, change->location, false, err);
    }
    if (!status && change->description && *change->description) {
        status = add_caption(&sidecar.properties, change->description, err);
    }
    status = status ? status : ica_keywords_add(change, sidecar.after, err);
    status = status ? status : assemble(ICA_WRITER(out, err), &sidecar);
    if (!status && change->faces) {
        status = ica_face_regions_write(out, &sidecar.properties, change, err);
    }
    clear_sidecar(&sidecar);
    ica_buffer_clear(&erased);
    ica_buffer_clear(&made);
    return status;
}

const struct ica_sidecar ica_xmp_sidecar = {
    .read = read, .read_turn = ica_xmp_read_turn, .write = write, .from_iptc = ica_iptc_to_xmp};
