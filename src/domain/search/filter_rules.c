/* SPDX-License-Identifier: Apache-2.0 */
/* Which images pass the dates, places and media of a search. */
#include "domain/search/filter_rules.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/order.h"
#include "base/text.h"
#include "domain/events/period.h"
#include "domain/search/query_words.h"

/* ---- When and where the images of a search were taken ---- */

#define BESIDE_S  3600
#define BETWEEN_S (12 * 3600)

#define DIGITS        "0123456789"
#define COUNTER_WORDS "dji|dsc|dscf|dscn|foto|frame|gopr|image|img|img e|mg|photo|pic|pict|scan"

/* Cameras name files with four capitals, digits or underscores and then four digits (the DCF
 * standard). Programs that rename them mostly keep a word such as "img". */
static void find_counter(const char *path, struct ica_searched_photo *photo)
{
    const size_t size = sizeof photo->counter - 1;
    const char *name = ica_path_name(path);
    const char *number = name + strcspn(name, DIGITS);
    if (strspn(name, "ABCDEFGHIJKLMNOPQRSTUVWXYZ_" DIGITS) >= 2 * size &&
        strspn(name + size, DIGITS) == size) {
        memcpy(photo->counter, name + size, size);
    } else if (strspn(number, DIGITS) == size) {
        struct ica_query_words words;
        ica_query_words_split(&words, name);
        size_t n = ica_query_words_match(&words, 0, COUNTER_WORDS);
        if (n > 0 && n < words.n && words.items[n].text.typed == number) {
            memcpy(photo->counter, number, size);
        }
    }
}

enum ica_status ica_searched_photos_add(struct ica_searched_photos *photos, int64_t id,
                                        const char *path, const struct ica_image_info *info,
                                        struct ica_error *err)
{
    const struct ica_capture capture = ica_capture_of(info);
    if (!ICA_RESERVE(photos->items, photos->capacity, photos->n + 1) ||
        ica_photo_dates_add(&photos->dates, id, path, info, NULL)) {
        return ica_error_nomem(err, "the dates and places of the images");
    }
    photos->items[photos->n] = (struct ica_searched_photo){
        .id = id,
        .time_s = capture.clock_s,
        .latitude = info->facts.latitude,
        .longitude = info->facts.longitude,
        .has_position = info->facts.has_place,
        .is_video = info->duration_ms > 0,
        .has_capture_time =
            capture.has_date && info->facts.date_kind == ICA_DATE_TAKEN && !capture.precision,
    };
    find_counter(path, &photos->items[photos->n++]);
    photos->n_positioned += info->facts.has_place;
    return ICA_OK;
}

static enum ica_status find_dates(struct ica_searched_photos *photos, struct ica_error *err)
{
    enum ica_status status = ica_photo_dates_infer(&photos->dates, err);
    for (size_t i = 0; i < photos->n && !status; i++) {
        const struct ica_capture *capture = &photos->dates.captures[i];
        struct ica_searched_photo *photo = &photos->items[i];
        photo->has_capture_time &= capture->clock_s == photo->time_s;
        photo->time_s = capture->has_date ? capture->clock_s : ICA_UNDATED;
        photo->last_day = ica_period_last_day(capture);
        photo->file_order = capture->file_order;
        photos->n_dated += capture->has_date;
    }
    return status;
}

/* Positions break ties, so that the inferred places do not depend on the ids. */
static int by_date(const void *left, const void *right)
{
    const struct ica_searched_photo *a = left;
    const struct ica_searched_photo *b = right;
    int order = ICA_ORDER(a->time_s, b->time_s);
    order = order ? order : ICA_ORDER(a->file_order, b->file_order);
    order = order ? order : ICA_ORDER(a->latitude, b->latitude);
    order = order ? order : ICA_ORDER(a->longitude, b->longitude);
    return order ? order : ICA_ORDER(a->id, b->id);
}

static void copy_place(struct ica_searched_photo *to, const struct ica_searched_photo *from)
{
    memcpy(to->places, from->places, sizeof to->places);
    to->hemisphere = from->hemisphere;
}

/* Returns the hemisphere of most photos. */
static enum ica_hemisphere locate_all(struct ica_searched_photos *photos)
{
    const struct ica_searched_photo *last = NULL;
    size_t n_southern = 0;
    for (size_t i = 0; i < photos->n; i++) {
        struct ica_searched_photo *photo = &photos->items[i];
        struct ica_location at;
        if (!photo->has_position) {
            continue;
        }
        if (last && last->latitude == photo->latitude && last->longitude == photo->longitude) {
            copy_place(photo, last);
        } else if (ica_gazetteer_locate(photo->latitude, photo->longitude, ICA_LANGUAGE_EN, &at)) {
            memcpy(photo->places, at.ids, sizeof photo->places);
        }
        photo->hemisphere = photo->latitude < 0 ? ICA_SOUTH : ICA_NORTH;
        n_southern += photo->latitude < 0;
        last = photo;
    }
    return 2 * n_southern > photos->n_positioned ? ICA_SOUTH : ICA_NORTH;
}

/* `before` and `after` have a date and a position, or are NULL. */
static void infer_place(struct ica_searched_photo *photo, const struct ica_searched_photo *before,
                        const struct ica_searched_photo *after)
{
    int64_t since_s = before ? photo->time_s - before->time_s : INT64_MAX;
    int64_t until_s = after ? after->time_s - photo->time_s : INT64_MAX;
    const struct ica_searched_photo *nearest = since_s <= until_s ? before : after;
    if (nearest && (since_s <= BESIDE_S || until_s <= BESIDE_S)) {
        copy_place(photo, nearest);
    } else if (before && after && since_s <= BETWEEN_S && until_s <= BETWEEN_S) {
        photo->hemisphere = nearest->hemisphere;
        for (size_t k = 0; k < ICA_MAX_PLACES_AT; k++) {
            photo->places[k] =
                ica_place_ids_include(after->places, before->places[k]) ? before->places[k] : 0;
        }
    }
}

static void infer_places(struct ica_searched_photos *photos, enum ica_hemisphere usual)
{
    const struct ica_searched_photo *before = NULL;
    for (size_t i = 0, next = 0; i < photos->n; i++) {
        struct ica_searched_photo *photo = &photos->items[i];
        if (photo->has_position) {
            before = photo;
            continue;
        }
        while (next < photos->n && (next < i || !photos->items[next].has_position)) {
            next++;
        }
        bool has_next = next < photos->n && photos->items[next].time_s != ICA_UNDATED;
        photo->hemisphere = usual;
        if (photo->has_capture_time) {
            infer_place(photo, before, has_next ? &photos->items[next] : NULL);
        }
    }
}

enum ica_status ica_searched_photos_prepare(struct ica_searched_photos *photos,
                                            struct ica_error *err)
{
    if (!photos->is_prepared && photos->n > 0) {
        enum ica_status status = find_dates(photos, err);
        if (status) {
            return status;
        }
        ica_photo_dates_clear(&photos->dates);
        qsort(photos->items, photos->n, sizeof *photos->items, by_date);
        infer_places(photos, locate_all(photos));
    }
    photos->is_prepared = true;
    return ICA_OK;
}

void ica_searched_photos_clear(struct ica_searched_photos *photos)
{
    ica_photo_dates_clear(&photos->dates);
    free(photos->items);
    *photos = (struct ica_searched_photos){0};
}

/* ---- Rules ---- */

/* A partial date must lie wholly within the span. The middle day rules out a span such as winter,
 * which has both ends of a year. */
static bool covers_date(const struct ica_date_span *span, const struct ica_searched_photo *photo)
{
    int64_t first = ica_day_of_time(photo->time_s);
    int64_t last = photo->last_day;
    return ica_date_span_contains(span, first, photo->hemisphere) &&
           (first == last || (ica_date_span_contains(span, last, photo->hemisphere) &&
                              ica_date_span_contains(span, (first + last) / 2, photo->hemisphere)));
}

static bool covers(const struct ica_filter_rule *rule, const struct ica_searched_photo *photo)
{
    if (rule->kind == ICA_FILTER_MEDIA) {
        return rule->media != (photo->is_video ? ICA_MEDIA_PHOTO : ICA_MEDIA_VIDEO);
    }
    if (rule->kind == ICA_FILTER_DATE) {
        return photo->time_s != ICA_UNDATED && covers_date(&rule->span, photo);
    }
    for (size_t i = 0; i < rule->n_places; i++) {
        if (ica_place_ids_include(photo->places, rule->places[i])) {
            return true;
        }
    }
    return false;
}

bool ica_filter_rules_overlap(const struct ica_filter_rule *a, const struct ica_filter_rule *b,
                              const struct ica_searched_photos *photos)
{
    for (size_t i = 0; i < photos->n; i++) {
        if (covers(a, &photos->items[i]) && covers(b, &photos->items[i])) {
            return true;
        }
    }
    return false;
}

/* Whether the words from `at` to `end` of the folded `text` are a side of "1920 x 1080". */
static bool is_dimension(const char *text, const char *at, const char *end)
{
    return (strncmp(end, " x ", 3) == 0 && strspn(end + 3, DIGITS) > 0) ||
           (at - text > 3 && strncmp(at - 3, " x ", 3) == 0 && strchr(DIGITS, at[-4]));
}

static bool has_phrase(const char *text, const char *phrase)
{
    size_t size = strlen(phrase);
    for (const char *at = text; size > 0 && (at = strstr(at, phrase)); at++) {
        if ((at == text || at[-1] == ' ') && (at[size] == ' ' || at[size] == '\0') &&
            !is_dimension(text, at, at + size)) {
            return true;
        }
    }
    return false;
}

uint32_t ica_filter_rules_match_label(const struct ica_filter_rules *rules, const char *folded)
{
    uint32_t found = 0;
    for (size_t i = 0; i < rules->n; i++) {
        for (size_t k = 0; k < rules->items[i].n_spellings; k++) {
            found |= (uint32_t)has_phrase(folded, rules->items[i].spellings[k]) << i;
        }
    }
    return found;
}

static bool is_undecidable(const struct ica_filter_rule *rule,
                           const struct ica_searched_photo *photo)
{
    bool lacks_fact = rule->kind == ICA_FILTER_DATE ? photo->time_s == ICA_UNDATED
                                                    : !photo->has_position && !photo->places[0];
    return rule->kind != ICA_FILTER_MEDIA && !rule->is_excluded &&
           (lacks_fact || rule->may_be_content);
}

enum ica_filter_verdict ica_filter_rules_judge(const struct ica_filter_rules *rules,
                                               const struct ica_searched_photo *photo,
                                               uint32_t labels, struct ica_search_filters *counts)
{
    enum ica_filter_verdict worst = ICA_FILTER_PASSES;
    enum ica_filter_verdict group = ICA_FILTER_FAILS; /* the best among alternatives */
    for (size_t i = 0; i < rules->n; i++) {
        const struct ica_filter_rule *rule = &rules->items[i];
        labels |= rule->contains_previous ? (labels << 1 & 1U << i) : 0;
        bool is_spelled = (labels >> i & 1U) && strcmp(rule->spellings[0], photo->counter) != 0;
        bool passes = (is_spelled || covers(rule, photo)) != rule->is_excluded;
        enum ica_filter_verdict own = passes                        ? ICA_FILTER_PASSES
                                      : is_undecidable(rule, photo) ? ICA_FILTER_UNDECIDED
                                                                    : ICA_FILTER_FAILS;
        counts->items[i].n_images += passes;
        group = rule->is_alternative && group > own ? group : own;
        if (i + 1 == rules->n || !rule[1].is_alternative) {
            worst = group < worst ? group : worst;
        }
    }
    counts->n_passing += worst == ICA_FILTER_PASSES;
    return worst;
}
