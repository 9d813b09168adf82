/* SPDX-License-Identifier: Apache-2.0 */
/* Reads a photo's metadata (facts) from XMP, including flags such as "edited" (traits). Properties
 * are collected first and then combined: a camera's make and model, for example, are separate. */
#include "support/xmp/embedded_metadata.h"

#include <ctype.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/memory.h"
#include "base/text.h"
#include "domain/image/box.h"
#include "domain/image/exif.h"
#include "domain/image/photo_date.h"
#include "domain/image/photo_notes.h"
#include "support/xmp/xmp_people.h"
#include "support/xmp/xmp_visit.h"

struct findings {
    struct ica_image_info info;
    char make[ICA_CAMERA_SIZE];
    char model[ICA_CAMERA_SIZE];
    double latitude;
    double longitude;
    bool is_south;
    bool is_west;
    struct ica_image_info created; /* photoshop:DateCreated alone */
    char title[ICA_MAX_NOTE_BYTES];
    struct ica_note_lines lines;
    struct ica_note_lines own_keywords; /* keywords that this program added */
    bool has_people;
};

#define ADOBE         "http://ns.adobe.com/"
#define DIGIKAM       "http://www.digikam.org/ns/1.0/ "
#define ACDSEE        "http://ns.acdsee.com/iptc/1.0/ "
#define GOOGLE_CAMERA "http://ns.google.com/photos/1.0/camera/ "

/* Properties that give a photo a trait when they are set. An entry that ends in a space stands for
 * a whole namespace. Phones record faces by themselves, so only a region's name counts. */
static const struct trait_rule {
    const char *name;
    enum ica_photo_trait trait;
} trait_rules[] = {
    {ADOBE "xap/1.0/ Label", ICA_TRAIT_CHOSEN},
    {ADOBE "photoshop/1.0/ Urgency", ICA_TRAIT_CHOSEN},
    {ADOBE "xmp/1.0/DynamicMedia/ good", ICA_TRAIT_CHOSEN},
    {ADOBE "xmp/1.0/DynamicMedia/ pick", ICA_TRAIT_CHOSEN},
    {DIGIKAM "PickLabel", ICA_TRAIT_CHOSEN},
    {DIGIKAM "ColorLabel", ICA_TRAIT_CHOSEN},
    {ACDSEE "tagged", ICA_TRAIT_CHOSEN},
    {ACDSEE "rating", ICA_TRAIT_CHOSEN},
    {"http://ns.camerabits.com/photomechanic/1.0/ Tagged", ICA_TRAIT_CHOSEN},
    {"http://ns.camerabits.com/photomechanic/1.0/ ColorClass", ICA_TRAIT_CHOSEN},
    {"http://ns.microsoft.com/photo/1.0/ Rating", ICA_TRAIT_CHOSEN},
    {"http://ns.microsoft.com/photo/1.0 Rating", ICA_TRAIT_CHOSEN},
    {"http://purl.org/dc/elements/1.1/ description", ICA_TRAIT_DESCRIBED},
    {ADOBE "photoshop/1.0/ Headline", ICA_TRAIT_DESCRIBED},
    {ACDSEE "caption", ICA_TRAIT_DESCRIBED},
    {ACDSEE "notes", ICA_TRAIT_DESCRIBED},
    {"http://ns.acdsee.com/regions/ Name", ICA_TRAIT_DESCRIBED},
    {ADOBE "camera-raw-settings/1.0/ ", ICA_TRAIT_EDITED},
    {"http://darktable.sf.net/ ", ICA_TRAIT_EDITED},
    {ADOBE "xap/1.0/sType/ResourceEvent# action", ICA_TRAIT_EDITED},
    {DIGIKAM "ImageHistory", ICA_TRAIT_EDITED},
    {ACDSEE "dpp", ICA_TRAIT_EDITED},
    {ACDSEE "rpp", ICA_TRAIT_EDITED},
    {GOOGLE_CAMERA "MicroVideo", ICA_TRAIT_VIDEO},
    {GOOGLE_CAMERA "MotionPhoto", ICA_TRAIT_VIDEO},
};

/* "48,12.5N" or "48,12,30N" as degrees; NAN for anything else. Some programs write plain decimal
 * degrees instead, signed or with the side in a property of its own. */
static double read_degrees(const char *text, size_t size, const char *sides)
{
    double degrees = 0;
    double unit = 1;
    size_t at = 0;
    char plain[32];
    ica_photo_text(text, size, plain, sizeof plain);
    if (size < sizeof plain && ica_text_parse_double(plain, -180, 180, &degrees)) {
        return degrees;
    }
    degrees = 0;
    while (at < size && unit <= 3600) {
        char number[32] = "";
        double value;
        size_t length = 0;
        while (at < size && length + 1 < sizeof number && strchr("0123456789.", text[at])) {
            number[length++] = text[at++];
        }
        if (!ica_text_parse_double(number, 0, 360, &value) || at == size) {
            return NAN;
        }
        degrees += value / unit;
        unit *= 60;
        if (text[at++] != ',') {
            int side = toupper((unsigned char)text[at - 1]);
            return side == sides[0] ? degrees : side == sides[1] ? -degrees : NAN;
        }
    }
    return NAN;
}

/* Add the last level of a keyword. */
static void add_keyword(struct ica_note_lines *lines, const char *text, size_t size, char separator)
{
    const char *last = separator ? memrchr(text, separator, size) : NULL;
    const char *begin = last ? last + 1 : text;
    ica_note_lines_add(lines, begin, (size_t)(text + size - begin), false);
}

static void read_rating(struct findings *found, const char *text, size_t size)
{
    char number[8];
    double value;
    ica_photo_text(text, size, number, sizeof number);
    if (ica_text_parse_double(number, -1, ICA_MAX_RATING, &value)) {
        found->info.facts.rating = (int)value;
    }
}

/* A date without a time is trusted, unless it is 1 January, which may be a placeholder. */
static void read_date(struct ica_image_info *info, enum ica_date_kind kind, const char *text,
                      size_t size)
{
    struct ica_image_info parsed = {0};
    ica_photo_take_date(&parsed, kind, text, size, NULL, 0);
    if (size > strlen("1985-01-01") || strstr(parsed.taken_at, ":01:01 ")) {
        ica_photo_recognise_placeholder(&parsed);
    }
    ica_photo_complete(info, &parsed);
}

static void on_text(void *context, enum ica_xmp_property property, const char *text, size_t size)
{
    struct findings *found = context;
    switch (property) {
    case ICA_XMP_DATE_CREATED:
        read_date(&found->created, ICA_DATE_TAKEN, text, size);
        read_date(&found->info, ICA_DATE_TAKEN, text, size);
        break;
    case ICA_XMP_DATE_TIME_ORIGINAL:
        read_date(&found->info, ICA_DATE_TAKEN, text, size);
        break;
    case ICA_XMP_DATE_TIME_DIGITIZED:
    case ICA_XMP_CREATE_DATE:
        read_date(&found->info, ICA_DATE_DIGITIZED, text, size);
        break;
    case ICA_XMP_LATITUDE:
        found->latitude = read_degrees(text, size, "NS");
        break;
    case ICA_XMP_LONGITUDE:
        found->longitude = read_degrees(text, size, "EW");
        break;
    case ICA_XMP_LATITUDE_SIDE:
        found->is_south = size > 0 && toupper((unsigned char)*text) == 'S';
        break;
    case ICA_XMP_LONGITUDE_SIDE:
        found->is_west = size > 0 && toupper((unsigned char)*text) == 'W';
        break;
    case ICA_XMP_MAKE:
        ica_photo_text(text, size, found->make, sizeof found->make);
        break;
    case ICA_XMP_MODEL:
        ica_photo_text(text, size, found->model, sizeof found->model);
        break;
    case ICA_XMP_LENS:
    case ICA_XMP_LENS_MODEL:
        ica_photo_take_lens(&found->info.facts, text, size);
        break;
    case ICA_XMP_RATING:
        read_rating(found, text, size);
        break;
    case ICA_XMP_TITLE: /* in several languages; the first is the default */
        if (!*found->title) {
            ica_photo_text(text, size, found->title, sizeof found->title);
        }
        break;
    case ICA_XMP_SUBJECT:
        add_keyword(&found->lines, text, size, 0);
        break;
    case ICA_XMP_HIERARCHICAL_SUBJECT:
        add_keyword(&found->lines, text, size, '|');
        break;
    case ICA_XMP_TAGS_LIST:
        add_keyword(&found->lines, text, size, '/');
        break;
    case ICA_XMP_ADDED_KEYWORDS:
        add_keyword(&found->own_keywords, text, size, '|');
        break;
    default:
        break;
    }
}

static unsigned trait_of(const char *name)
{
    for (const struct trait_rule *trait_rule = trait_rules;
         trait_rule < trait_rules + ICA_ARRAY_LEN(trait_rules); trait_rule++) {
        size_t length = strlen(trait_rule->name);
        if (strncmp(name, trait_rule->name, length) == 0 &&
            (!name[length] || name[length - 1] == ' ')) {
            return trait_rule->trait;
        }
    }
    return 0;
}

static void on_value(void *context, const char *name, const char *text, size_t size)
{
    struct findings *found = context;
    found->has_people |= ica_xmp_names_person(name);
    unsigned trait = trait_of(name);
    char value[ICA_MAX_NOTE_BYTES];
    ica_photo_text(text, trait ? size : 0, value, sizeof value);
    if (trait != ICA_TRAIT_DESCRIBED) {
        bool is_set = *value && strcmp(value, "0") != 0 && strcasecmp(value, "False") != 0;
        found->info.facts.traits |= is_set ? trait : 0;
    } else if (ica_photo_caption_is_personal(value)) {
        ica_note_lines_add(&found->lines, text, size, true);
    }
}

/* Faces that this program exported are left out: read back, its guesses would pass for the user's
 * word, and outlive their correction. */
static void add_people(struct ica_note_lines *lines, struct ica_xmp_bytes packet,
                       unsigned orientation)
{
    struct ica_xmp_people people;
    (void)ica_xmp_people_read(packet, &people);
    for (enum ica_people_list list = 0; list < ICA_PEOPLE_ADDED; list++) { /* boxes first */
        for (size_t i = 0; i < people.n; i++) {
            const struct ica_xmp_person *person = &people.items[i];
            if (person->list != list || person->is_own ||
                !ica_photo_caption_is_personal(person->name)) {
                continue;
            }
            const struct ica_named_face face = {
                {person->name, strlen(person->name)},
                ica_box_to_upright(ica_xmp_person_box(person), orientation)};
            if (person->is_face) {
                ica_note_lines_add_face(lines, face);
            } else {
                ica_note_lines_add(lines, face.name.text, face.name.size, true);
            }
        }
    }
    free(people.items);
}

/* Group names exported by this program do not count as a user's description. */
static bool is_described(const struct findings *found)
{
    return *found->title || strcmp(found->lines.text, found->own_keywords.text) != 0;
}

/* Whether `date` is the start of the period `partial`, as written for programs that need a full
 * date. It may already have been taken for a placeholder. */
static bool stands_for(const char *date, const char *partial)
{
    struct ica_image_info both[2] = {0};
    char starts[2][ICA_TAKEN_AT_SIZE];
    memcpy(both[0].taken_at, date, ICA_TAKEN_AT_SIZE);
    memcpy(both[1].taken_at, partial, ICA_TAKEN_AT_SIZE);
    ica_image_date(&both[0], starts[0]);
    ica_image_date(&both[1], starts[1]);
    return ica_date_precision(partial) && strcmp(starts[0], starts[1]) == 0;
}

void ica_xmp_read(const uint8_t *packet, size_t size, struct ica_image_info *info, char **notes)
{
    struct findings found = {.latitude = NAN, .longitude = NAN};
    const struct ica_xmp_visitor visitor = {.context = &found, .text = on_text, .value = on_value};
    (void)ica_xmp_visit(packet, size, &visitor);
    if (found.has_people) {
        add_people(&found.lines, (struct ica_xmp_bytes){packet, size}, info->orientation);
    }
    ica_photo_take_camera(&found.info.facts, found.make, strlen(found.make), found.model,
                          strlen(found.model));
    ica_photo_take_place(&found.info.facts, found.is_south ? -fabs(found.latitude) : found.latitude,
                         found.is_west ? -fabs(found.longitude) : found.longitude);
    if (stands_for(found.info.taken_at, found.created.taken_at)) {
        memcpy(found.info.taken_at, found.created.taken_at, sizeof found.info.taken_at);
    }
    found.info.facts.traits |= is_described(&found) ? ICA_TRAIT_DESCRIBED : 0U;
    ica_photo_complete(info, &found.info);
    char *more = ica_notes_new(found.title, found.lines.text);
    ica_notes_complete(notes, more);
    free(more);
}

static void on_turn_value(void *context, const char *name, const char *text, size_t size)
{
    struct ica_turn *turn = context;
    const struct {
        const char *name;
        uint32_t *out;
        uint32_t max;
    } properties[] = {
        {ADOBE "tiff/1.0/ Orientation", &turn->orientation, 8},
        {ADOBE "tiff/1.0/ ImageWidth", &turn->width, ICA_MAX_SIDE},
        {ADOBE "tiff/1.0/ ImageLength", &turn->height, ICA_MAX_SIDE},
        {ADOBE "exif/1.0/ PixelXDimension", &turn->width, ICA_MAX_SIDE},
        {ADOBE "exif/1.0/ PixelYDimension", &turn->height, ICA_MAX_SIDE},
    };
    char number[8];
    uint64_t value = 0;
    ica_photo_text(text, size, number, sizeof number);
    for (size_t i = 0; i < ICA_ARRAY_LEN(properties); i++) {
        if (strcmp(name, properties[i].name) == 0 &&
            ica_text_parse_uint(number, 1, properties[i].max, &value)) {
            *properties[i].out = (uint32_t)value;
        }
    }
}

struct ica_turn ica_xmp_read_turn(const uint8_t *packet, size_t size)
{
    struct ica_turn turn = {0};
    const struct ica_xmp_visitor visitor = {.context = &turn, .value = on_turn_value};
    (void)ica_xmp_visit(packet, size, &visitor);
    return turn;
}
