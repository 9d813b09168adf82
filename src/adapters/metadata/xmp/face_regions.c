/* SPDX-License-Identifier: Apache-2.0 */
/* Each piece is inserted and removed together with the blanks before it, so that exporting again
 * gives the same bytes. */
#include "adapters/metadata/xmp/sidecar_parts.h"

#include <ctype.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "domain/image/box.h"
#include "domain/image/photo_facts.h"
#include "support/xmp/xml_text.h"
#include "support/xmp/xmp_people.h"

#define XMLNS_MWG  "xmlns:mwg-rs=\"" ICA_XMP_MWG "\""
#define AREA_UNITS 10000 /* four decimals, which is also the precision of a key */

static const struct {
    const char *name;
    const char *attributes;
} elements[ICA_N_PEOPLE_LISTS] = {
    [ICA_PEOPLE_MWG] = {"mwg-rs:Regions", XMLNS_MWG " rdf:parseType=\"Resource\""},
    [ICA_PEOPLE_IPTC] = {"Iptc4xmpExt:PersonInImage", "xmlns:Iptc4xmpExt=\"" ICA_XMP_IPTC_EXT "\""},
    [ICA_PEOPLE_ADDED] = {"ica:AddedFaces", "xmlns:ica=\"" ICA_XMP_OWN "\""},
};

static enum ica_status read_people(const struct ica_buffer *packet, struct ica_xmp_people *people,
                                   struct ica_error *err)
{
    return ica_xmp_people_read((struct ica_xmp_bytes){packet->data, packet->size}, people)
               ? ICA_OK
               : ica_error_set(err, ICA_ETOOLARGE,
                               "The XMP data has more than %d regions and names.",
                               ICA_MAX_XMP_PEOPLE);
}

static size_t before_blanks(const struct ica_buffer *packet, size_t at)
{
    while (at > 0 && isspace(packet->data[at - 1])) {
        at--;
    }
    return at;
}

static void cut(struct ica_buffer *packet, struct ica_xmp_range range)
{
    size_t begin = before_blanks(packet, range.begin);
    memmove(packet->data + begin, packet->data + range.end, packet->size - range.end);
    packet->size -= range.end - begin;
    packet->data[packet->size] = 0;
}

static enum ica_status insert(struct ica_buffer *packet, size_t at, const struct ica_buffer *piece,
                              struct ica_error *err)
{
    at = before_blanks(packet, at);
    size_t n_after = packet->size - at;
    enum ica_status status = ica_buffer_append(packet, piece->data, piece->size, err);
    if (!status) {
        memmove(packet->data + at + piece->size, packet->data + at, n_after);
        memcpy(packet->data + at, piece->data, piece->size);
    }
    return status;
}

enum ica_status ica_face_regions_remove(struct ica_buffer *packet, struct ica_error *err)
{
    struct ica_xmp_people people;
    enum ica_status status = read_people(packet, &people, err);
    size_t intact = packet->size; /* offsets below this are still right */
    for (size_t i = people.n; !status && people.packet.is_whole && i-- > 0;) {
        const struct ica_xmp_person *person = &people.items[i];
        const struct ica_xmp_people_list *list = &people.lists[person->list];
        if (person->is_own && person->range.end <= intact) {
            bool is_all = !list->has_others && list->range.begin < person->range.begin;
            const struct ica_xmp_range range = is_all ? list->range : person->range;
            cut(packet, range);
            intact = range.begin;
        }
    }
    free(people.items);
    return status;
}

/* ---- New items ---- */

static void write_item(struct ica_writer *out, const char *text)
{
    ica_write_text(out, "\n     <rdf:li " ICA_XMLNS_RDF ">");
    ica_write_xml_text(out, text);
    ica_write_text(out, "</rdf:li>");
}

static void write_region(struct ica_writer *out, const struct ica_xmp_person *person)
{
    ica_write_text(out, "\n     <rdf:li " ICA_XMLNS_RDF " rdf:parseType=\"Resource\""
                        "\n       " XMLNS_MWG ">"
                        "\n      <mwg-rs:Area xmlns:stArea=\"" ICA_XMP_AREA "\"\n       ");
    for (size_t i = 0; i < 4; i++) {
        long units = lroundf(person->area[i] * AREA_UNITS); /* %f depends on the locale */
        ica_write(out, " stArea:%c=\"%ld.%04ld\"", "xywh"[i], units / AREA_UNITS,
                  units % AREA_UNITS);
    }
    ica_write_text(out, " stArea:unit=\"normalized\"/>"
                        "\n      <mwg-rs:Type>Face</mwg-rs:Type>"
                        "\n      <mwg-rs:Name>");
    ica_write_xml_text(out, person->name);
    ica_write_text(out, "</mwg-rs:Name>\n     </rdf:li>");
}

/* Whether the user's items make this one needless. */
static bool is_known(const struct ica_xmp_people *people, const struct ica_xmp_person *person)
{
    for (size_t i = 0; i < people->n; i++) {
        const struct ica_xmp_person *old = &people->items[i];
        if (person->list == ICA_PEOPLE_IPTC
                ? old->list == ICA_PEOPLE_IPTC && strcmp(old->name, person->name) == 0
                : old->is_face && *old->name &&
                      ica_boxes_coincide(ica_xmp_person_box(old), ica_xmp_person_box(person))) {
            return true;
        }
    }
    return false;
}

/* The XML to add to each list. */
struct additions {
    struct ica_buffer items[ICA_N_PEOPLE_LISTS];
    struct ica_text_set keys;
};

static enum ica_status add_person(struct additions *additions, const struct ica_xmp_people *people,
                                  const struct ica_xmp_person *person, struct ica_error *err)
{
    char key[ICA_XMP_PERSON_KEY_SIZE];
    ica_xmp_person_key(person, key);
    if (!*person->name || is_known(people, person) ||
        ica_text_set_has(&additions->keys, key, strlen(key))) {
        return ICA_OK;
    }
    struct ica_writer *out = ICA_WRITER(&additions->items[person->list], err);
    if (person->list == ICA_PEOPLE_MWG) {
        write_region(out, person);
    } else {
        write_item(out, person->name);
    }
    ICA_WRITE_WITH(out, ica_text_set_add(&additions->keys, key, strlen(key), err));
    out->buffer = &additions->items[ICA_PEOPLE_ADDED];
    write_item(out, key);
    return out->status;
}

/* MWG places a region by its centre, in the image as it is stored. */
static enum ica_status add_face(struct additions *additions, const struct ica_xmp_people *people,
                                const struct ica_named_face *face, unsigned orientation,
                                struct ica_error *err)
{
    const struct ica_box box = ica_box_to_stored(face->box, orientation);
    const float area[] = {box.x + box.width / 2, box.y + box.height / 2, box.width, box.height};
    struct ica_xmp_person person = {.list = ICA_PEOPLE_IPTC};
    ica_photo_text(face->name.text, face->name.size, person.name, ICA_MAX_NOTE_BYTES);
    enum ica_status status = add_person(additions, people, &person, err);
    person.list = ICA_PEOPLE_MWG;
    for (size_t i = 0; i < 4; i++) {
        person.area[i] = roundf(area[i] * AREA_UNITS) / AREA_UNITS;
    }
    return !status && box.width > 0 ? add_person(additions, people, &person, err) : status;
}

/* ---- Lists ---- */

static enum ica_status write_description(struct ica_writer *out,
                                         const struct ica_xmp_properties *properties,
                                         const struct ica_image_info *info, size_t list,
                                         const struct ica_buffer *items)
{
    bool is_regions = list == ICA_PEOPLE_MWG;
    ica_write_text(out, "\n ");
    ica_xmp_begin_description(properties, out);
    ica_write(out, ">\n   <%s %s>\n    ", elements[list].name, elements[list].attributes);
    if (is_regions) {
        ica_write(out,
                  "<mwg-rs:AppliedToDimensions"
                  " xmlns:stDim=\"http://ns.adobe.com/xap/1.0/sType/Dimensions#\""
                  "\n      stDim:w=\"%u\" stDim:h=\"%u\" stDim:unit=\"pixel\"/>"
                  "\n    <mwg-rs:RegionList>",
                  info->width, info->height);
    }
    ica_write(out, "<rdf:Bag>%s\n    </rdf:Bag>%s\n   </%s>\n  </rdf:Description>",
              ica_buffer_text(items), is_regions ? "</mwg-rs:RegionList>" : "",
              elements[list].name);
    return out->status;
}

static enum ica_status extend_list(struct ica_buffer *packet,
                                   const struct ica_xmp_properties *properties,
                                   const struct ica_image_info *info, size_t list,
                                   const struct ica_buffer *items, struct ica_error *err)
{
    struct ica_xmp_people people;
    enum ica_status status = read_people(packet, &people, err);
    const struct ica_xmp_people_list old = people.lists[list];
    free(people.items);
    if (status) {
        return status;
    }
    if (old.has_others) {
        return old.insert_at
                   ? insert(packet, old.insert_at, items, err)
                   : ica_error_set(err, ICA_EUNAVAILABLE, "The XMP property %s is not a list.",
                                   elements[list].name);
    }
    struct ica_buffer description = {.max_bytes = ICA_MAX_XMP_BYTES};
    status = write_description(ICA_WRITER(&description, err), properties, info, list, items);
    status = status ? status : insert(packet, people.packet.insert_at, &description, err);
    if (!status && old.range.end) { /* an empty list */
        cut(packet, old.range);
    }
    ica_buffer_clear(&description);
    return status;
}

enum ica_status ica_face_regions_write(struct ica_buffer *packet,
                                       const struct ica_xmp_properties *properties,
                                       const struct ica_keyword_change *change,
                                       struct ica_error *err)
{
    struct ica_xmp_people people = {0};
    struct additions additions = {0};
    for (size_t list = 0; list < ICA_N_PEOPLE_LISTS; list++) {
        ica_buffer_init(&additions.items[list], ICA_MAX_XMP_BYTES);
    }
    enum ica_status status = ica_face_regions_remove(packet, err);
    status = status ? status : read_people(packet, &people, err);
    for (size_t i = 0; i < change->n_faces && !status; i++) {
        status = add_face(&additions, &people, &change->faces[i], change->info->orientation, err);
    }
    for (size_t list = 0; list < ICA_N_PEOPLE_LISTS; list++) {
        if (!status && additions.items[list].size > 0) {
            status =
                extend_list(packet, properties, change->info, list, &additions.items[list], err);
        }
        ica_buffer_clear(&additions.items[list]);
    }
    ica_text_set_clear(&additions.keys);
    free(people.items);
    return status;
}
