/* SPDX-License-Identifier: Apache-2.0 */
/* Cleans and merges a photo's metadata (facts): camera, lens, position, rating, and flags such as
 * "edited" (traits). */
#include "domain/image/photo_facts.h"

#include <math.h>
#include <string.h>
#include <strings.h>

#include "base/encoding.h"
#include "base/memory.h"
#include "base/text.h"
#include "base/word_list.h"
#include "domain/image/image.h"
#include "domain/image/photo_date.h"
#include "domain/image/photo_name.h"

#define EARTH_KM       6371 /* radius */
#define MAX_TEXT_BYTES 4096 /* read of a string; no caller keeps more */

/* Words that begin a company suffix: "NIKON CORPORATION", "CASIO COMPUTER CO.,LTD." */
static const char legal_words[] = "AG Camera Co Company Computer Corp Corporation Electronics "
                                  "Electric GmbH Imaging Inc Limited Ltd Optical Techwin";

/* Control characters count as blanks. */
static bool is_blank(char c)
{
    return (unsigned char)c <= ' ' || c == 0x7f;
}

void ica_photo_text(const char *bytes, size_t n_bytes, char *out, size_t size)
{
    size_t at = 0;
    while (at < n_bytes && is_blank(bytes[at])) {
        at++;
    }
    char text[MAX_TEXT_BYTES] = "";
    if (at < n_bytes) {
        size_t length = strnlen(bytes + at, n_bytes - at);
        (void)ica_text_from_bytes(bytes + at, length, ICA_FROM_NAME, text, sizeof text);
    }
    size_t used = 0;
    for (const char *c = text; *c; c++) {
        if (!is_blank(*c)) {
            text[used++] = *c;
        } else if (!is_blank(c[1])) {
            text[used++] = ' ';
        }
    }
    text[used] = '\0';
    used = ica_text_cut(text, size - 1);
    used -= used && text[used - 1] == ' ';
    memcpy(out, text, used);
    out[used] = '\0';
}

static bool is_letter(char c)
{
    return (c | ' ') >= 'a' && (c | ' ') <= 'z';
}

/* Whether the model begins with a word of the maker's name, or else with the brand that Ricoh
 * bought. */
static bool names_maker(const char *model, const char *word, size_t length)
{
    if (length == 5 && strncasecmp(word, "Ricoh", length) == 0) {
        return strncasecmp(model, "Ricoh", length) == 0 || strncasecmp(model, "Pentax", 6) == 0;
    }
    return length > 1 && strncasecmp(model, word, length) == 0 && !is_letter(model[length]);
}

/* Drop the company suffix, or the whole make if the model already names the maker. */
static void shorten_make(char *make, const char *model)
{
    char *end = make;
    for (char *word = make; *word; word = end + strspn(end, " ,.")) {
        size_t length = strcspn(word, " ,.");
        if (word != make && ica_word_list_has(legal_words, word, length)) {
            *end = '\0';
            return;
        }
        if (names_maker(model, word, length)) {
            *make = '\0';
            return;
        }
        end = word + length;
    }
}

void ica_photo_take_camera(struct ica_photo_facts *facts, const char *make, size_t make_bytes,
                           const char *model, size_t model_bytes)
{
    char maker[ICA_CAMERA_SIZE] = "";
    char name[ICA_CAMERA_SIZE] = "";
    ica_photo_text(make, make_bytes, maker, sizeof maker);
    ica_photo_text(model, model_bytes, name, sizeof name);
    shorten_make(maker, name);
    size_t length = strlen(maker);
    memcpy(facts->camera, maker, length + 1);
    if (*maker && *name && length + 1 < sizeof facts->camera) {
        facts->camera[length++] = ' ';
    }
    ica_photo_text(name, strlen(name), facts->camera + length, sizeof facts->camera - length);
}

void ica_photo_take_lens(struct ica_photo_facts *facts, const char *bytes, size_t n_bytes)
{
    ica_photo_text(bytes, n_bytes, facts->lens, sizeof facts->lens);
    if (!strpbrk(facts->lens, "123456789")) {
        facts->lens[0] = '\0';
    }
}

void ica_photo_take_place(struct ica_photo_facts *facts, double latitude, double longitude)
{
    bool is_known = fabs(latitude) <= 90 && fabs(longitude) <= 180 &&
                    (fabs(latitude) > 0 || fabs(longitude) > 0);
    if (is_known) {
        facts->has_place = true;
        facts->latitude = latitude;
        facts->longitude = longitude;
    }
}

static void complete_text(char *text, const char *more, size_t size)
{
    if (!*text) {
        memcpy(text, more, size);
    }
}

double ica_photo_distance_km(const struct ica_photo_facts *facts, double latitude, double longitude)
{
    const double degree = 3.14159265358979323846 / 180;
    if (!facts->has_place) {
        return HUGE_VAL;
    }
    double north = sin((facts->latitude - latitude) * degree / 2);
    double east = sin((facts->longitude - longitude) * degree / 2);
    double chord =
        north * north + east * east * cos(latitude * degree) * cos(facts->latitude * degree);
    return 2 * EARTH_KM * asin(fmin(1, sqrt(chord))); /* haversine formula */
}

bool ica_photo_caption_is_personal(const char *caption)
{
    static const char *const boilerplate[] = {" CAMERA", "SONY DSC", "SAMSUNG", "DCIM",
                                              "Exif_JPEG"};
    bool is_personal = *caption && strcmp(caption, "default") != 0;
    for (size_t i = 0; i < ICA_ARRAY_LEN(boilerplate); i++) {
        is_personal = is_personal && !strstr(caption, boilerplate[i]);
    }
    return is_personal;
}

unsigned ica_photo_traits(const struct ica_photo_facts *facts, const char *path)
{
    return facts->traits | (facts->rating > 0 ? ICA_TRAIT_CHOSEN : 0U) |
           (ica_photo_name_is_edit(path) ? ICA_TRAIT_EDITED : 0U);
}

void ica_photo_complete(struct ica_image_info *info, const struct ica_image_info *more)
{
    struct ica_photo_facts *facts = &info->facts;
    const struct ica_photo_facts *others = &more->facts;
    if (others->date_kind > facts->date_kind ||
        (others->date_kind == facts->date_kind &&
         ica_date_includes(info->taken_at, more->taken_at) &&
         !ica_date_precision(more->taken_at))) {
        facts->date_kind = others->date_kind;
        memcpy(info->taken_at, more->taken_at, sizeof info->taken_at);
        memcpy(facts->utc_offset, others->utc_offset, sizeof facts->utc_offset);
    }
    if (!facts->has_place) {
        facts->has_place = others->has_place;
        facts->latitude = others->latitude;
        facts->longitude = others->longitude;
    }
    complete_text(facts->camera, others->camera, sizeof facts->camera);
    complete_text(facts->lens, others->lens, sizeof facts->lens);
    facts->rating = facts->rating ? facts->rating : others->rating;
    facts->traits |= others->traits;
}
