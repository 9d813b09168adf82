/* SPDX-License-Identifier: Apache-2.0 */
/* A capture is the time, position and camera of an image. It is secondhand if the image does not
 * come straight from a camera, like a screenshot or a received picture. */
#include "domain/events/capture.h"

#include <string.h>

#include "base/fnv.h"
#include "base/memory.h"
#include "domain/events/albums.h"
#include "domain/events/calendar.h"
#include "domain/image/local_time.h"

#define SECONDS_PER_DEGREE 240

uint64_t ica_capture_hash(const char *name)
{
    return *name ? ica_fnv(name, strlen(name)) : 0;
}

/* Messengers strip the EXIF data, so the date comes from the name or a sidecar. Phones do write a
 * capture date into their screenshots, which are PNG files. */
static bool is_secondhand(const struct ica_image_info *info)
{
    const struct ica_photo_facts *facts = &info->facts;
    bool is_png = info->format && strcmp(info->format, "png") == 0;
    return !*facts->camera && !facts->has_place && (facts->date_kind != ICA_DATE_TAKEN || is_png);
}

struct ica_capture ica_capture_of(const struct ica_image_info *info)
{
    const struct ica_photo_facts *facts = &info->facts;
    struct ica_capture capture = {
        .has_position = facts->has_place,
        .is_secondhand = is_secondhand(info),
        .camera = ica_capture_hash(facts->camera),
    };
    if (facts->has_place) {
        capture.position = (struct ica_position){facts->latitude, facts->longitude};
    }
    capture.has_date = ica_photo_clock_s(info, &capture.clock_s);
    capture.precision = ica_date_precision(info->taken_at);
    capture.has_time = capture.has_date && !capture.precision &&
                       (capture.clock_s % ICA_DAY_S != 0 || !capture.is_secondhand);
    capture.has_offset = capture.has_time && ica_photo_offset_s(info, &capture.offset_s);
    return capture;
}

int64_t ica_capture_time_s(const struct ica_capture *capture)
{
    return capture->clock_s + (capture->has_time ? 0 : ICA_DAY_S / 2);
}

int32_t ica_capture_solar_offset_s(const struct ica_capture *capture)
{
    return (int32_t)(capture->position.longitude * SECONDS_PER_DEGREE);
}

bool ica_capture_has_default_date(const struct ica_capture *capture)
{
    static const int first_days[] = {0, 3652, 10957}; /* 1 January 1970, 1980 and 2000 */
    bool is_default = false;
    for (size_t i = 0; i < ICA_ARRAY_LEN(first_days); i++) {
        int64_t days = ica_day_of_time(capture->clock_s) - first_days[i];
        is_default |= days >= 0 && days <= ICA_RESET_DAYS;
    }
    return capture->has_date && !capture->precision && is_default;
}

bool ica_capture_is_dated(const struct ica_capture *capture)
{
    return capture->has_date && !ica_capture_has_default_date(capture);
}

static double flags_of(const struct ica_capture *capture)
{
    return capture->has_date + 2 * capture->has_time + 4 * capture->has_offset +
           8 * capture->has_position + 16 * capture->is_secondhand + 32 * (int)capture->precision;
}

int ica_capture_compare(const struct ica_capture *a, const struct ica_capture *b)
{
    const double keys[][2] = {
        {(double)a->clock_s, (double)b->clock_s},
        {flags_of(a), flags_of(b)},
        {a->n_later_years, b->n_later_years},
        {a->offset_s, b->offset_s},
        {a->position.latitude, b->position.latitude},
        {a->position.longitude, b->position.longitude},
        {a->album ? (double)a->album->index : -1, b->album ? (double)b->album->index : -1},
    };
    for (size_t k = 0; k < ICA_ARRAY_LEN(keys); k++) {
        if (keys[k][0] != keys[k][1]) {
            return keys[k][0] < keys[k][1] ? -1 : 1;
        }
    }
    return (a->camera > b->camera) - (a->camera < b->camera);
}

double ica_position_distance_km(struct ica_position a, struct ica_position b)
{
    const struct ica_photo_facts from = {
        .has_place = true, .latitude = a.latitude, .longitude = a.longitude};
    return ica_photo_distance_km(&from, b.latitude, b.longitude);
}
