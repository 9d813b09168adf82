/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/collection/correction.h"

#include <stdio.h>
#include <string.h>

#include "base/text.h"
#include "domain/events/calendar.h"
#include "domain/events/period.h"
#include "domain/image/local_time.h"
#include "domain/places/town_position.h"

#define DAY_LENGTH (sizeof "1979-06-15" - 1)
#define MAX_DIGITS 7 /* This keeps the sums of a shift far from overflowing. */
#define MAX_YEAR   9999
#define MAX_QUOTED 100

struct shift {
    int years; /* These are calendar years, for a camera that was set to the wrong one. */
    int64_t seconds;
};

static bool parse_shift(const char *text, struct shift *out)
{
    static const char units[] = "ydhms";
    static const int64_t unit_s[] = {0, ICA_DAY_S, ICA_HOUR_S, ICA_MINUTE_S, 1};
    if ((*text != '+' && *text != '-') || !text[1]) {
        return false;
    }
    int sign = *text++ == '-' ? -1 : 1;
    *out = (struct shift){0};
    for (const char *unit = units; *text; unit++, text++) {
        text += strspn(text, " ");
        size_t n_digits = strspn(text, "0123456789");
        unit = strchr(unit, text[n_digits]);
        if (n_digits == 0 || n_digits > MAX_DIGITS || !unit || !*unit) {
            return false;
        }
        int count = 0;
        while (*text != *unit) {
            count = 10 * count + sign * (*text++ - '0');
        }
        out->years += *unit == 'y' ? count : 0;
        out->seconds += count * unit_s[unit - units];
    }
    return true;
}

static bool shift_date(struct shift shift, struct ica_image_info *info)
{
    int64_t clock_s;
    if (ica_date_precision(info->taken_at) || !ica_photo_clock_s(info, &clock_s)) {
        return false;
    }
    int64_t day = ica_day_of_time(clock_s);
    struct ica_date date = ica_date_of_day(day);
    date.year += shift.years;
    clock_s += (ica_day_number(date) - day) * ICA_DAY_S + shift.seconds;
    int year = ica_date_of_day(ica_day_of_time(clock_s)).year;
    if (year < 1 || year > MAX_YEAR) {
        return false;
    }
    ica_clock_write(clock_s, false, info->taken_at);
    return true;
}

static bool set_date(const char *text, struct ica_image_info *info)
{
    struct ica_image_info given = {0};
    size_t length = strlen(text);
    ica_photo_take_date(&given, ICA_DATE_TAKEN, text, length, NULL, 0);
    /* That parser ignores what follows the time, so it would take "02:30 pm" for the night. */
    if (!*given.taken_at || *given.facts.utc_offset || text[strspn(text, "0123456789-: T")]) {
        return false;
    }
    if (length == DAY_LENGTH && !ica_date_precision(given.taken_at)) {
        /* Midnight would count for the evening before, or as a placeholder. */
        const char *time = info->taken_at + DAY_LENGTH;
        bool has_time = *info->taken_at && strcmp(time, " 00:00:00") != 0;
        memcpy(given.taken_at + DAY_LENGTH, has_time ? time : " 12:00:00",
               ICA_TAKEN_AT_SIZE - DAY_LENGTH);
    }
    memcpy(info->taken_at, given.taken_at, sizeof info->taken_at);
    return true;
}

static bool parse_degrees(const char *text, size_t length, double limit, double *out)
{
    char number[ICA_COORDINATES_SIZE];
    ica_photo_text(text, length, number, sizeof number);
    return length < sizeof number && ica_text_parse_double(number, -limit, limit, out);
}

static bool set_place(const char *text, struct ica_photo_facts *facts)
{
    const char *comma = strchr(text, ',');
    double latitude;
    double longitude;
    if (!comma || !parse_degrees(text, (size_t)(comma - text), 90, &latitude) ||
        !parse_degrees(comma + 1, strlen(comma + 1), 180, &longitude)) {
        return false;
    }
    ica_photo_take_place(facts, latitude, longitude);
    return facts->has_place;
}

bool ica_correction_apply(enum ica_decision_kind kind, const char *text,
                          struct ica_image_info *info)
{
    if (kind == ICA_DECISION_PLACE) {
        return set_place(text, &info->facts);
    }
    struct shift shift;
    bool is_applied = parse_shift(text, &shift) ? shift_date(shift, info) : set_date(text, info);
    if (is_applied) {
        info->facts.date_kind = ICA_DATE_TAKEN;
        info->facts.utc_offset[0] = '\0'; /* A wrong clock often has the wrong time zone too. */
    }
    return is_applied;
}

enum ica_status ica_correction_check_date(const char *text, struct ica_error *err)
{
    struct ica_image_info any = {.taken_at = "2000:06:15 12:00:00"};
    return ica_correction_apply(ICA_DECISION_DATE, text, &any)
               ? ICA_OK
               : ica_error_set(err, ICA_EINVALID,
                               "\"%.*s\" is not a date such as 1978, 1979-06, 1979-06-15 or "
                               "1979-06-15 14:30, or a shift such as +1y, -2d or +5h30m.",
                               (int)ica_text_cut(text, MAX_QUOTED), text);
}

enum ica_status ica_correction_resolve_place(const char *text, char out[ICA_COORDINATES_SIZE],
                                             struct ica_error *err)
{
    struct ica_photo_facts at = {0};
    if (!set_place(text, &at) && !ica_town_position(text, &at.latitude, &at.longitude)) {
        return ica_error_set(
            err, ICA_EINVALID,
            "Cannot place photos at \"%.*s\". Give a town such as \"Lagos, Portugal\", "
            "or coordinates such as \"37.10, -8.67\".",
            (int)ica_text_cut(text, MAX_QUOTED), text);
    }
    (void)snprintf(out, ICA_COORDINATES_SIZE, "%.6f, %.6f", at.latitude, at.longitude);
    return ICA_OK;
}
