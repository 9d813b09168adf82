/* SPDX-License-Identifier: Apache-2.0 */
/* A structure's fields can be attributes or elements, with or without an rdf:Description around
 * them. So a region is taken to be all values within an outermost rdf:li of its property. */
#include "support/xmp/xmp_people.h"

#include <math.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/memory.h"
#include "base/text.h"
#include "domain/image/box.h"
#include "domain/image/photo_facts.h"

#define RDF       "http://www.w3.org/1999/02/22-rdf-syntax-ns# "
#define MICROSOFT "http://ns.microsoft.com/photo/1.2/"
#define NO_LIST   ICA_N_PEOPLE_LISTS

enum depth { DESCRIPTION = 1, PROPERTY };

static const char *const properties[ICA_N_PEOPLE_LISTS] = {
    ICA_XMP_MWG " Regions", MICROSOFT " RegionInfo", ICA_XMP_IPTC_EXT " PersonInImage",
    ICA_XMP_OWN " AddedFaces"};
static const char *const name_fields[ICA_N_PEOPLE_LISTS] = {
    ICA_XMP_MWG " Name", MICROSOFT "t/Region# PersonDisplayName", ICA_XMP_IPTC_EXT " PersonInImage",
    ICA_XMP_OWN " AddedFaces"};
static const char *const area_fields[] = {ICA_XMP_AREA " x", ICA_XMP_AREA " y", ICA_XMP_AREA " w",
                                          ICA_XMP_AREA " h"};

struct reading {
    struct ica_xmp_people *people;
    size_t capacity;
    bool is_cut;
    int depth;
    size_t description_at;
    size_t n_properties;       /* of the open description */
    enum ica_people_list list; /* its latest property */
    int item_depth;            /* 0 outside items */
    struct ica_xmp_person item;
};

/* The index of `name`, or `n`. */
static size_t find(const char *const names[], size_t n, const char *name)
{
    size_t i = 0;
    while (i < n && strcmp(names[i], name) != 0) {
        i++;
    }
    return i;
}

static void add(struct reading *reading, const struct ica_xmp_person *person)
{
    struct ica_xmp_people *people = reading->people;
    if (ica_array_reserve((void **)&people->items, &reading->capacity, people->n + 1,
                          ICA_MAX_XMP_PEOPLE, sizeof *people->items)) {
        people->items[people->n++] = *person;
    } else {
        reading->is_cut = true;
    }
}

static void on_start(struct reading *reading, const struct ica_xmp_tag *tag)
{
    if (tag->depth == DESCRIPTION) {
        reading->description_at = tag->begin;
        reading->n_properties = 0;
        reading->list = NO_LIST;
    } else if (tag->depth == PROPERTY) {
        reading->n_properties++;
        reading->list = (enum ica_people_list)find(properties, NO_LIST, tag->name);
        if (reading->list != NO_LIST) {
            reading->people->lists[reading->list].range.begin = tag->begin;
        }
    } else if (reading->list != NO_LIST && !reading->item_depth &&
               strcmp(tag->name, RDF "li") == 0) {
        reading->item_depth = tag->depth;
        reading->item = (struct ica_xmp_person){.list = reading->list,
                                                .is_face = reading->list != ICA_PEOPLE_MWG,
                                                .range.begin = tag->begin};
    }
}

static void on_end(struct reading *reading, const struct ica_xmp_tag *tag)
{
    struct ica_xmp_people_list *list = &reading->people->lists[reading->list];
    if (tag->depth == DESCRIPTION) {
        if (reading->n_properties == 1) {
            list->range = (struct ica_xmp_range){reading->description_at, tag->end};
        }
    } else if (tag->depth == PROPERTY) {
        list->range.end = tag->end;
    } else if (tag->depth == reading->item_depth) {
        reading->item_depth = 0;
        reading->item.range.end = tag->end;
        add(reading, &reading->item);
    } else if (!reading->item_depth && tag->end > tag->begin &&
               (strcmp(tag->name, RDF "Bag") == 0 || strcmp(tag->name, RDF "Seq") == 0)) {
        list->insert_at = tag->begin;
    }
}

static void on_tag(void *context, const struct ica_xmp_tag *tag)
{
    struct reading *reading = context;
    reading->depth = tag->depth;
    if (!tag->is_end) {
        on_start(reading, tag);
    } else if (reading->list != NO_LIST) {
        on_end(reading, tag);
    }
}

/* NAN unless it is a number near the image; areas in pixels are not standard. */
static float read_fraction(const char *text, size_t size)
{
    char number[40];
    double value;
    ica_photo_text(text, size, number, sizeof number);
    return ica_text_parse_double(number, -1, 2, &value) ? (float)value : NAN;
}

/* "left, top, width, height" */
static void read_rectangle(const char *text, float area[4])
{
    for (size_t i = 0; i < 4; i++) {
        size_t size = strcspn(text, ",");
        area[i] = read_fraction(text, size);
        text += size + (text[size] == ',');
    }
    area[0] += area[2] / 2;
    area[1] += area[3] / 2;
}

static void read_field(struct ica_xmp_person *item, const char *name, const char *text, size_t size)
{
    char value[sizeof item->name];
    ica_photo_text(text, size, value, sizeof value);
    size_t side = find(area_fields, ICA_ARRAY_LEN(area_fields), name);
    if (side < ICA_ARRAY_LEN(area_fields)) {
        item->area[side] = read_fraction(text, size);
    } else if (strcmp(name, name_fields[item->list]) == 0) {
        memcpy(item->name, value, strlen(value) + 1);
    } else if (strcmp(name, ICA_XMP_MWG " Type") == 0) {
        item->is_face = strcasecmp(value, "Face") == 0;
    } else if (strcmp(name, MICROSOFT "t/Region# Rectangle") == 0) {
        read_rectangle(value, item->area);
    }
}

static void on_value(void *context, const char *name, const char *text, size_t size)
{
    struct reading *reading = context;
    if (reading->item_depth) {
        read_field(&reading->item, name, text, size);
        return;
    }
    reading->n_properties += reading->depth == DESCRIPTION && strcmp(name, RDF "about") != 0;
    if (reading->list != NO_LIST && strcmp(name, RDF "nodeID") == 0) {
        reading->people->lists[reading->list].has_others = true; /* its content is elsewhere */
    }
    enum ica_people_list list = (enum ica_people_list)find(name_fields, NO_LIST, name);
    if (list < ICA_PEOPLE_ADDED) { /* a name outside a list */
        struct ica_xmp_person person = {.list = list, .is_face = list != ICA_PEOPLE_MWG};
        ica_photo_text(text, size, person.name, sizeof person.name);
        if (*person.name) {
            add(reading, &person);
        }
    }
}

struct ica_box ica_xmp_person_box(const struct ica_xmp_person *person)
{
    const float *area = person->area;
    return ica_box_clamp(
        (struct ica_box){area[0] - area[2] / 2, area[1] - area[3] / 2, area[2], area[3]});
}

void ica_xmp_person_key(const struct ica_xmp_person *person, char key[ICA_XMP_PERSON_KEY_SIZE])
{
    const float *area = person->area;
    int length =
        person->list == ICA_PEOPLE_IPTC
            ? 0
            : snprintf(key, ICA_XMP_PERSON_KEY_SIZE, "%.0f %.0f %.0f %.0f ", 1e4 * (double)area[0],
                       1e4 * (double)area[1], 1e4 * (double)area[2], 1e4 * (double)area[3]);
    ica_photo_text(person->name, strlen(person->name), key + length,
                   ICA_XMP_PERSON_KEY_SIZE - (size_t)length);
}

static bool is_own(const struct ica_xmp_people *people, const struct ica_xmp_person *person)
{
    if (person->list == ICA_PEOPLE_MICROSOFT || !person->range.end || !person->is_face) {
        return false;
    }
    char key[ICA_XMP_PERSON_KEY_SIZE];
    ica_xmp_person_key(person, key);
    bool is_added = person->list == ICA_PEOPLE_ADDED;
    for (size_t i = 0; i < people->n && !is_added; i++) {
        is_added =
            people->items[i].list == ICA_PEOPLE_ADDED && strcmp(people->items[i].name, key) == 0;
    }
    return is_added;
}

bool ica_xmp_people_read(struct ica_xmp_bytes packet, struct ica_xmp_people *out)
{
    *out = (struct ica_xmp_people){0};
    struct reading reading = {.people = out, .list = NO_LIST};
    const struct ica_xmp_visitor visitor = {.context = &reading, .value = on_value, .tag = on_tag};
    out->packet = ica_xmp_visit(packet.data, packet.size, &visitor);
    for (size_t i = 0; i < out->n; i++) {
        struct ica_xmp_person *person = &out->items[i];
        person->is_own = is_own(out, person);
        out->lists[person->list].has_others |= !person->is_own;
    }
    return !reading.is_cut;
}

bool ica_xmp_names_person(const char *field)
{
    return find(name_fields, NO_LIST, field) != NO_LIST;
}
