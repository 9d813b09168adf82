/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/search/searched_photos.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "domain/image/local_time.h"
#include "domain/image/photo_date.h"

#define BESIDE_S  3600
#define BETWEEN_S (12 * 3600)

enum ica_status ica_searched_photos_add(struct ica_searched_photos *photos, int64_t id,
                                        const struct ica_image_info *info, struct ica_error *err)
{
    if (!ica_array_reserve((void **)&photos->items, &photos->capacity, photos->n + 1, SIZE_MAX,
                           sizeof *photos->items)) {
        return ica_error_nomem(err, "the dates and places of the images");
    }
    int64_t time_s = 0;
    bool is_dated = ica_photo_clock_s(info, &time_s);
    photos->items[photos->n++] = (struct ica_searched_photo){
        .id = id,
        .time_s = is_dated ? time_s : ICA_UNDATED,
        .latitude = info->facts.latitude,
        .longitude = info->facts.longitude,
        .has_position = info->facts.has_place,
        .has_capture_time = is_dated && info->facts.date_kind == ICA_DATE_TAKEN &&
                            !ica_date_precision(info->taken_at),
        .precision = ica_date_precision(info->taken_at),
    };
    photos->n_dated += is_dated;
    photos->n_positioned += info->facts.has_place;
    return ICA_OK;
}

#define ORDER(a, b) (((a) > (b)) - ((a) < (b)))

/* Positions break ties, so that the inferred places do not depend on the ids. */
static int by_date(const void *left, const void *right)
{
    const struct ica_searched_photo *a = left;
    const struct ica_searched_photo *b = right;
    int order = ORDER(a->time_s, b->time_s);
    order = order ? order : ORDER(a->latitude, b->latitude);
    order = order ? order : ORDER(a->longitude, b->longitude);
    return order ? order : ORDER(a->id, b->id);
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

void ica_searched_photos_prepare(struct ica_searched_photos *photos)
{
    if (!photos->is_prepared && photos->n > 0) {
        qsort(photos->items, photos->n, sizeof *photos->items, by_date);
        infer_places(photos, locate_all(photos));
    }
    photos->is_prepared = true;
}

void ica_searched_photos_clear(struct ica_searched_photos *photos)
{
    free(photos->items);
    *photos = (struct ica_searched_photos){0};
}
