/* SPDX-License-Identifier: Apache-2.0 */
/* The photographer's habits: where they live, and how regularly they take photos. */
#include "domain/events/home.h"

#include <math.h>
#include <stdlib.h>

#include "base/memory.h"
#include "base/order.h"
#include "domain/events/calendar.h"

/* ---- Homes ----
 * Weeks are counted, not photos: a holiday has more photos than a year at home. Each place is
 * judged in the year after a visit and in the year before it, so a move shows within weeks. */

/* These limits are heuristics, checked on simulated camera rolls (bench/quality.md). */
#define PLACE_RADIUS_KM 25.0
#define WINDOW_DAYS     365
#define WEEK_DAYS       7
#define MIN_WEEK_SHARE  0.4 /* share of a window's geotagged weeks that a home must have */
#define MIN_STAYS       3
#define LONG_STAY_DAYS  45 /* longer than a holiday */
#define SHORT_STAY_DAYS 21 /* enough in a roll of a few weeks */
#define MOVE_DAYS       30 /* overlap in which the old home and the new one both count */
#define MAX_WEEK_VISITS 8  /* bounds the work */

/* The first photo of a week at a place. */
struct visit {
    int64_t day;
    int64_t week;
    struct ica_position position;
};

static int compare_visits(const void *left, const void *right)
{
    const struct visit *a = left;
    const struct visit *b = right;
    int order = ICA_ORDER(a->day, b->day);
    order = order ? order : ICA_ORDER(a->position.latitude, b->position.latitude);
    return order ? order : ICA_ORDER(a->position.longitude, b->position.longitude);
}

/* Above 0 if the positions are one place; 1 if they are equal. */
static double closeness(struct ica_position a, struct ica_position b)
{
    return 1 - ica_position_distance_km(a, b) / PLACE_RADIUS_KM;
}

/* Returns the number of visits, which are sorted by day. */
static size_t collect_visits(const struct ica_capture captures[], size_t n, struct visit visits[])
{
    size_t n_located = 0;
    for (size_t i = 0; i < n; i++) {
        if (captures[i].has_date && captures[i].has_position) {
            int64_t day = ica_day_of_time(captures[i].clock_s);
            visits[n_located++] =
                (struct visit){day, (day - ica_weekday(day)) / WEEK_DAYS, captures[i].position};
        }
    }
    qsort(visits, n_located, sizeof *visits, compare_visits);
    size_t n_visits = 0;
    for (size_t i = 0, first = 0; i < n_located; i++) {
        first = visits[i].week == visits[first].week ? first : n_visits;
        size_t at = first;
        while (at < n_visits && closeness(visits[at].position, visits[i].position) <= 0) {
            at++;
        }
        if (at == n_visits && at - first < MAX_WEEK_VISITS) {
            visits[n_visits++] = visits[i];
        }
    }
    return n_visits;
}

/* How close the visits in the window from visits[at] come to it in all, or 0 if they do not show
 * that someone lives there. `step` is 1 for the window after it, and -1 for the one before. */
static double weigh_window(const struct visit visits[], ptrdiff_t n, ptrdiff_t at, int step)
{
    const struct visit *start = &visits[at];
    const struct visit *last = start; /* the latest one at the place */
    double weight = 0;
    int n_all_weeks = 1;
    int n_weeks = 1;
    int n_stays = 1;
    for (ptrdiff_t i = at + step;
         i >= 0 && i < n && llabs(visits[i].day - start->day) <= WINDOW_DAYS; i += step) {
        double close = closeness(visits[i].position, start->position);
        n_all_weeks += visits[i].week != visits[i - step].week;
        if (close > 0) {
            weight += close;
            n_weeks += visits[i].week != last->week;
            n_stays += llabs(visits[i].week - last->week) > 1;
            last = &visits[i];
        }
    }
    double half_of_roll = (double)(visits[n - 1].day - visits[0].day) / 2;
    double min_days = fmin(fmax(half_of_roll, SHORT_STAY_DAYS), LONG_STAY_DAYS);
    bool is_home = (double)llabs(last->day - start->day) >= min_days &&
                   (n_stays >= MIN_STAYS || n_weeks * WEEK_DAYS >= min_days) &&
                   n_weeks >= MIN_WEEK_SHARE * n_all_weeks;
    return is_home ? weight : 0;
}

/* Extend the home at that place, or begin one. A home lies at its most central visit. */
static void add_visit(struct ica_homes *homes, const struct visit *visit, double weight)
{
    struct ica_home *home = homes->items;
    while (home < homes->items + homes->n && (visit->day - home->last_day > WINDOW_DAYS ||
                                              closeness(home->position, visit->position) <= 0)) {
        home++;
    }
    if (home == homes->items + homes->n) {
        homes->n++;
        home->first_day = visit->day;
    }
    home->last_day = visit->day;
    if (weight > home->weight) {
        home->weight = weight;
        home->position = visit->position;
    }
}

enum ica_status ica_homes_find(struct ica_homes *out, const struct ica_capture captures[], size_t n,
                               struct ica_error *err)
{
    struct visit *visits = ica_array_new(n, sizeof *visits);
    ptrdiff_t n_visits = visits ? (ptrdiff_t)collect_visits(captures, n, visits) : 0;
    *out = (struct ica_homes){.items = ica_array_new((size_t)n_visits, sizeof *out->items)};
    for (ptrdiff_t i = 0; i < n_visits && out->items; i++) {
        double weight =
            weigh_window(visits, n_visits, i, 1) + weigh_window(visits, n_visits, i, -1);
        if (weight > 0) {
            add_visit(out, &visits[i], weight);
        }
    }
    enum ica_status status = visits && out->items ? ICA_OK : ica_error_nomem(err, "finding home");
    free(visits);
    return status;
}

static int64_t days_outside(const struct ica_home *home, int64_t day)
{
    if (day < home->first_day) {
        return home->first_day - day;
    }
    return day > home->last_day ? day - home->last_day : 0;
}

double ica_homes_distance_km(const struct ica_homes *homes, int64_t day,
                             struct ica_position position)
{
    int64_t closest = INT64_MAX;
    double distance = HUGE_VAL;
    for (size_t i = 0; i < homes->n; i++) {
        int64_t outside = days_outside(&homes->items[i], day);
        closest = outside < closest ? outside : closest;
    }
    for (size_t i = 0; i < homes->n; i++) {
        if (days_outside(&homes->items[i], day) <= closest + MOVE_DAYS) {
            distance = fmin(distance, ica_position_distance_km(homes->items[i].position, position));
        }
    }
    return distance;
}

void ica_homes_clear(struct ica_homes *homes)
{
    free(homes->items);
    *homes = (struct ica_homes){0};
}

/* ---- Rhythm ---- */

/* A year around the day, so that a journey of months is not taken for a habit. The share is between
 * that of the real libraries of albums and that of the simulated phones (bench/quality.md). */
#define REACH_WEEKS    26
#define EVERYDAY_SHARE 0.6
#define MIN_WEEKS      5

static bool find_week(const struct ica_capture *capture, int64_t *week)
{
    *week = ica_day_of_time(capture->clock_s) / 7;
    return capture->has_date && !capture->precision && !ica_capture_has_default_date(capture);
}

enum ica_status ica_rhythm_find(struct ica_rhythm *out, const struct ica_capture captures[],
                                size_t n, struct ica_error *err)
{
    int64_t first = INT64_MAX;
    int64_t last = INT64_MIN;
    int64_t week = 0;
    for (size_t i = 0; i < n; i++) {
        if (find_week(&captures[i], &week)) {
            first = week < first ? week : first;
            last = week > last ? week : last;
        }
    }
    *out =
        first <= last ? (struct ica_rhythm){first, last - first + 1, NULL} : (struct ica_rhythm){0};
    out->counts = ica_array_new((size_t)out->n_weeks + 1, sizeof *out->counts);
    if (!out->counts) {
        return ica_error_nomem(err, "the events");
    }
    for (size_t i = 0; i < n; i++) {
        if (find_week(&captures[i], &week)) {
            out->counts[week - first + 1] = 1;
        }
    }
    for (int64_t i = 0; i < out->n_weeks; i++) {
        out->counts[i + 1] += out->counts[i];
    }
    return ICA_OK;
}

static int64_t clamp(int64_t value, int64_t most)
{
    return value < 0 ? 0 : value > most ? most : value;
}

bool ica_rhythm_is_sparse(const struct ica_rhythm *rhythm, int64_t day)
{
    int64_t week = day / 7 - rhythm->first_week;
    int64_t begin = clamp(week - REACH_WEEKS, rhythm->n_weeks);
    int64_t end = clamp(week + REACH_WEEKS + 1, rhythm->n_weeks);
    size_t n = rhythm->counts[end] - rhythm->counts[begin];
    return n < MIN_WEEKS || (double)n < EVERYDAY_SHARE * (double)(end - begin);
}

void ica_rhythm_clear(struct ica_rhythm *rhythm)
{
    free(rhythm->counts);
    *rhythm = (struct ica_rhythm){0};
}
