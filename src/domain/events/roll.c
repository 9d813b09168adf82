/* SPDX-License-Identifier: Apache-2.0 */
/* Builds the camera roll: the photos (shots) of all cameras and time zones on one time axis. A
 * firsthand shot has its time from a camera, unlike a screenshot or a received picture. */
#include "domain/events/roll.h"

#include <stdlib.h>

#include "base/memory.h"
#include "base/order.h"
#include "domain/events/calendar.h"

#define DAY_START_S      (4 * ICA_HOUR_S)
#define MAX_ZONE_ERROR_S (4 * ICA_HOUR_S) /* largest gap to solar time; western China has 3 h */
/* The longest pause within, and length of, a run of dates from a reset clock. */
#define RESET_RUN_S       ((int64_t)ICA_RESET_DAYS * ICA_DAY_S)
#define RESET_ISOLATION_S (INT64_C(400) * ICA_DAY_S) /* gap from such a run to real dates */
#define N_DISTANCE_PAIRS  501

static int compare_times(const void *left, const void *right)
{
    const struct ica_shot *a = left;
    const struct ica_shot *b = right;
    if (a->is_dated != b->is_dated) {
        return a->is_dated ? -1 : 1;
    }
    return a->is_dated && a->utc_s != b->utc_s ? ICA_ORDER(a->utc_s, b->utc_s)
                                               : ICA_ORDER(a->row, b->row);
}

static int compare_cameras(const void *left, const void *right)
{
    uint64_t a = ((const struct ica_shot *)left)->capture->camera;
    uint64_t b = ((const struct ica_shot *)right)->capture->camera;
    return a != b ? ICA_ORDER(a, b) : compare_times(left, right);
}

void ica_roll_sort(struct ica_roll *roll)
{
    qsort(roll->shots, roll->n, sizeof *roll->shots, compare_times);
    roll->n_dated = 0;
    while (roll->n_dated < roll->n && roll->shots[roll->n_dated].is_dated) {
        roll->n_dated++;
    }
}

/* ---- Clocks that were reset ------------------------------------------------------------------ */

/* A clock that loses power restarts on 1 January: of a year that systems count from, or of the year
 * in which the camera was made. The latter shows only if the camera's next date is much later. A
 * clock that runs on for months keeps its dates, which are real or at least in the right order. */
static bool is_reset(const struct ica_shot run[], size_t n, const struct ica_shot *next)
{
    struct ica_date date = ica_date_of_day(ica_day_of_time(run->local_s));
    int64_t length_s = run[n - 1].local_s - run->local_s;
    bool has_position = false;
    for (size_t i = 0; i < n; i++) {
        has_position |= run[i].capture->has_position;
    }
    if (date.month != 1 || date.day != 1 || length_s > RESET_RUN_S) {
        return false;
    }
    if (ica_capture_has_default_date(run->capture)) {
        return true;
    }
    return next && next->local_s - run[n - 1].local_s > RESET_ISOLATION_S && !has_position &&
           run->capture->camera != 0;
}

/* The shots are one camera's, by time. A reset date is earlier than any real one. */
static void drop_reset_dates(struct ica_shot shots[], size_t n)
{
    size_t end = 0;
    for (size_t begin = 0; begin < n && shots[begin].is_dated; begin = end) {
        for (end = begin + 1; end < n && shots[end].is_dated; end++) {
            if (shots[end].local_s - shots[end - 1].local_s > RESET_RUN_S) {
                break;
            }
        }
        bool has_next = end < n && shots[end].is_dated;
        if (!is_reset(shots + begin, end - begin, has_next ? &shots[end] : NULL)) {
            return;
        }
        for (size_t i = begin; i < end; i++) {
            shots[i].is_dated = false;
        }
    }
}

static void number_cameras(struct ica_roll *roll)
{
    struct ica_shot *shots = roll->shots;
    qsort(shots, roll->n, sizeof *shots, compare_cameras);
    for (size_t begin = 0, end = 0; begin < roll->n; begin = end) {
        while (end < roll->n && shots[end].capture->camera == shots[begin].capture->camera) {
            shots[end++].camera = roll->n_cameras;
        }
        drop_reset_dates(shots + begin, end - begin);
        roll->n_cameras++;
    }
}

/* ---- Time zones ------------------------------------------------------------------------------ */

/* An offset that cannot be that of the position is UTC, or the home zone of a traveller's camera.
 * Zones near the date line are a whole day from solar time. */
static void apply_offset(struct ica_shot *shot)
{
    const struct ica_capture *capture = shot->capture;
    int64_t error_s = llabs(capture->offset_s - ica_capture_solar_offset_s(capture));
    shot->utc_s = capture->clock_s - capture->offset_s;
    if (capture->has_position && error_s > MAX_ZONE_ERROR_S &&
        error_s < ICA_DAY_S - MAX_ZONE_ERROR_S) {
        shot->local_s = shot->utc_s + ica_capture_solar_offset_s(capture);
    }
}

struct zone {
    int64_t offset_s;
    bool is_recorded;
};

/* A shot keeps the zone of its neighbour unless it tells its own. A recorded offset holds where it
 * can, since solar time can be hours off the legal time. */
static void update_zone(struct zone *zone, const struct ica_shot *shot)
{
    const struct ica_capture *capture = shot->capture;
    int64_t solar_s = ica_capture_solar_offset_s(capture);
    if (capture->has_offset && !capture->is_secondhand) {
        *zone = (struct zone){shot->local_s - shot->utc_s, true};
    } else if (capture->has_position &&
               (!zone->is_recorded || llabs(zone->offset_s - solar_s) > MAX_ZONE_ERROR_S)) {
        *zone = (struct zone){solar_s, false};
    }
}

/* The backward pass gives the earliest shots the first zone that is known. */
static void apply_zones(struct ica_roll *roll)
{
    struct zone zone = {0};
    for (size_t i = roll->n_dated; i-- > 0;) {
        if (roll->shots[i].capture->has_offset) {
            apply_offset(&roll->shots[i]);
        }
        update_zone(&zone, &roll->shots[i]);
    }
    for (struct ica_shot *shot = roll->shots; shot < roll->shots + roll->n_dated; shot++) {
        update_zone(&zone, shot);
        shot->utc_s -= shot->capture->has_offset ? 0 : zone.offset_s;
    }
}

/* ---- The roll -------------------------------------------------------------------------------- */

static double typical_distance(const struct ica_cosine_distance *rows)
{
    double distances[N_DISTANCE_PAIRS];
    uint64_t state = 1;
    size_t n = rows->base.n;
    for (size_t i = 0; i < N_DISTANCE_PAIRS; i++) {
        state = state * UINT64_C(6364136223846793005) + 1;
        size_t a = i * n / N_DISTANCE_PAIRS;
        size_t b = n > 1 ? (a + 1 + (size_t)(state >> 33) % (n - 1)) % n : a;
        distances[i] = ica_cosine_distance_pair(rows, a, b);
    }
    return ica_nth_least(distances, N_DISTANCE_PAIRS, N_DISTANCE_PAIRS / 2);
}

enum ica_status ica_roll_init(struct ica_roll *roll, const struct ica_capture captures[],
                              const size_t order[], const struct ica_cosine_distance *rows,
                              struct ica_error *err)
{
    *roll = (struct ica_roll){.rows = rows, .n = rows->base.n};
    roll->shots = ica_array_new(roll->n, sizeof *roll->shots);
    if (!roll->shots) {
        return ica_error_nomem(err, "the camera roll");
    }
    for (size_t i = 0; i < roll->n; i++) {
        const struct ica_capture *capture = &captures[order[i]];
        int64_t clock_s = ica_capture_time_s(capture);
        roll->shots[i] = (struct ica_shot){.capture = capture,
                                           .row = i,
                                           .is_dated = capture->has_date && !capture->precision,
                                           .utc_s = clock_s,
                                           .local_s = clock_s,
                                           .event = ICA_NO_EVENT};
    }
    number_cameras(roll);
    ica_roll_sort(roll); /* still by the cameras' clocks */
    apply_zones(roll);
    ica_roll_sort(roll);
    roll->typical_distance = typical_distance(rows);
    return ICA_OK;
}

bool ica_shot_is_firsthand(const struct ica_shot *shot)
{
    return shot->is_dated && shot->capture->has_time && !shot->capture->is_secondhand;
}

int64_t ica_shot_day(const struct ica_shot *shot)
{
    return ica_day_of_time(shot->local_s - DAY_START_S);
}

void ica_roll_clear(struct ica_roll *roll)
{
    ica_rhythm_clear(&roll->rhythm);
    free(roll->shots);
    *roll = (struct ica_roll){0};
}
