/* SPDX-License-Identifier: Apache-2.0 */
/* The photographer's habits: where they live, and how regularly they take photos. */
#include "domain/events/home.h"

#include <math.h>
#include <stdlib.h>

#include "base/memory.h"
#include "base/scratch.h"
#include "domain/events/calendar.h"

/* ---- Homes ---- */

/* Days are counted, not photos: a holiday has more photos than a year at home. Each place is judged
 * in windows that begin or end with one of its days, so a move shows within weeks. */

/* These limits are heuristics, checked on simulated camera rolls (bench/quality.md). */
#define CELL_DEGREES    0.05
#define MAX_PLACES      256 /* the most visited ones; a home is among them */
#define PLACE_RADIUS_KM 25.0
#define WEEK_DAYS       7
#define MIN_WEEK_SHARE  0.4 /* share of a window's geotagged weeks that a home must have */
#define MIN_STAYS       3
#define LONG_STAY_DAYS  45 /* longer than a holiday */
#define SHORT_STAY_DAYS 21 /* enough in a roll of a few weeks */
#define MOVE_DAYS       30 /* overlap in which the old home and the new one both count */

static const int64_t window_days[] = {90, 365}; /* the long one is for those who rarely shoot */

/* A day with photos in a cell of the grid. */
struct visit {
    int64_t cell;
    int64_t day;
    size_t place;
    struct ica_position position;
};

struct cell {
    size_t first; /* index of the cell's first visit */
    size_t n_days;
};

struct search {
    struct visit *visits;
    size_t n_visits;
    struct ica_position places[MAX_PLACES];
    size_t n_places;
    int64_t *weeks; /* weeks with any geotagged photo, ascending */
    size_t n_weeks;
    int64_t min_days;  /* shortest stay that makes a home */
    int64_t *days;     /* days at the current place, ascending */
    size_t *home_ends; /* per such day: one past the last day of a home period that begins there */
    size_t capacity;   /* capacity of the result's array */
};

static int order_of(int64_t a, int64_t b)
{
    return (a > b) - (a < b);
}

static int compare_numbers(const void *a, const void *b)
{
    return order_of(*(const int64_t *)a, *(const int64_t *)b);
}

static int compare_by_cell(const void *left, const void *right)
{
    const struct visit *a = left;
    const struct visit *b = right;
    return a->cell != b->cell ? order_of(a->cell, b->cell) : order_of(a->day, b->day);
}

static int compare_by_place(const void *left, const void *right)
{
    const struct visit *a = left;
    const struct visit *b = right;
    return a->place != b->place ? (a->place < b->place ? -1 : 1) : order_of(a->day, b->day);
}

static int compare_most_visited(const void *left, const void *right)
{
    const struct cell *a = left;
    const struct cell *b = right;
    return a->n_days != b->n_days ? (a->n_days > b->n_days ? -1 : 1)
                                  : (a->first > b->first) - (a->first < b->first);
}

static int64_t week_of(int64_t day)
{
    return (day - ica_weekday(day)) / WEEK_DAYS;
}

static void collect_visits(struct search *search, const struct ica_capture captures[], size_t n)
{
    size_t n_all = 0;
    for (size_t i = 0; i < n; i++) {
        if (captures[i].has_date && captures[i].has_position) {
            double north = round(captures[i].position.latitude / CELL_DEGREES);
            double east = round(captures[i].position.longitude / CELL_DEGREES);
            search->visits[n_all++] = (struct visit){
                .cell = (int64_t)(north * (2 * 360 / CELL_DEGREES) + east),
                .day = ica_day_of_time(captures[i].clock_s),
                .position = {north * CELL_DEGREES, east * CELL_DEGREES},
            };
        }
    }
    qsort(search->visits, n_all, sizeof *search->visits, compare_by_cell);
    for (size_t i = 0; i < n_all; i++) {
        if (i == 0 || compare_by_cell(&search->visits[search->n_visits - 1], &search->visits[i])) {
            search->visits[search->n_visits++] = search->visits[i];
        }
    }
}

static void collect_weeks(struct search *search)
{
    int64_t *days = search->days;
    for (size_t i = 0; i < search->n_visits; i++) {
        days[i] = search->visits[i].day;
    }
    qsort(days, search->n_visits, sizeof *days, compare_numbers);
    for (size_t i = 0; i < search->n_visits; i++) {
        if (i == 0 || week_of(days[i]) != week_of(days[i - 1])) {
            search->weeks[search->n_weeks++] = week_of(days[i]);
        }
    }
    double half_of_roll = (double)(days[search->n_visits - 1] - days[0]) / 2;
    search->min_days = (int64_t)fmin(fmax(half_of_roll, SHORT_STAY_DAYS), LONG_STAY_DAYS);
}

/* The most visited cells become places and take in the cells around them. */
static void find_places(struct search *search, struct cell cells[])
{
    size_t n_cells = 0;
    for (size_t i = 0; i < search->n_visits; i++) {
        if (i == 0 || search->visits[i].cell != search->visits[i - 1].cell) {
            cells[n_cells++].first = i;
        }
        cells[n_cells - 1].n_days++;
    }
    qsort(cells, n_cells, sizeof *cells, compare_most_visited);
    for (size_t c = 0; c < n_cells; c++) {
        struct visit *visits = search->visits + cells[c].first;
        size_t place = 0;
        while (place < search->n_places &&
               ica_position_distance_km(search->places[place], visits->position) >
                   PLACE_RADIUS_KM) {
            place++;
        }
        if (place == search->n_places && place < MAX_PLACES) {
            search->places[search->n_places++] = visits->position;
        }
        for (size_t i = 0; i < cells[c].n_days; i++) {
            visits[i].place = place;
        }
    }
    qsort(search->visits, search->n_visits, sizeof *search->visits, compare_by_place);
}

/* How many of the ascending `numbers` are below `limit`. */
static size_t count_below(const int64_t numbers[], size_t n, int64_t limit)
{
    size_t low = 0;
    while (low < n) {
        size_t middle = low + (n - low) / 2;
        if (numbers[middle] < limit) {
            low = middle + 1;
        } else {
            n = middle;
        }
    }
    return low;
}

/* Mark the place's days from `from` to `to` if they show that someone lives there. */
static void judge_window(struct search *search, size_t n_days, int64_t from, int64_t to)
{
    const int64_t *days = search->days;
    size_t begin = count_below(days, n_days, from);
    size_t end = count_below(days, n_days, to + 1);
    size_t n_weeks = 1;
    size_t n_stays = 1;
    int64_t days_stayed = 1;
    if (end <= search->home_ends[begin] || days[end - 1] - days[begin] < search->min_days) {
        return;
    }
    for (size_t i = begin + 1; i < end; i++) {
        int64_t gap = days[i] - days[i - 1];
        n_weeks += week_of(days[i]) != week_of(days[i - 1]);
        n_stays += gap >= WEEK_DAYS;
        days_stayed += gap < WEEK_DAYS ? gap : 1;
    }
    size_t all_weeks = count_below(search->weeks, search->n_weeks, week_of(to) + 1) -
                       count_below(search->weeks, search->n_weeks, week_of(from));
    if ((n_stays >= MIN_STAYS || days_stayed >= search->min_days) &&
        (double)n_weeks >= MIN_WEEK_SHARE * (double)all_weeks) {
        search->home_ends[begin] = end;
    }
}

/* Add the periods in which the place with these `n_days` is a home. */
static bool add_homes(struct ica_homes *out, struct search *search, size_t place, size_t n_days)
{
    const int64_t *days = search->days;
    for (size_t i = 0; i < n_days; i++) {
        for (size_t w = 0; w < ICA_ARRAY_LEN(window_days); w++) {
            judge_window(search, n_days, days[i], days[i] + window_days[w]);
            judge_window(search, n_days, days[i] - window_days[w], days[i]);
        }
    }
    size_t end = 0;
    for (size_t i = 0; i < n_days; i++) {
        if (search->home_ends[i] <= end) {
            continue;
        }
        if (i >= end) {
            if (!ica_array_reserve((void **)&out->items, &search->capacity, out->n + 1, SIZE_MAX,
                                   sizeof *out->items)) {
                return false;
            }
            out->items[out->n++] = (struct ica_home){search->places[place], days[i], days[i]};
        }
        end = search->home_ends[i];
        out->items[out->n - 1].last_day = days[end - 1];
    }
    return true;
}

static bool judge_places(struct ica_homes *out, struct search *search)
{
    size_t next = 0;
    bool has_room = true;
    for (size_t place = 0; place < search->n_places && has_room; place++) {
        size_t n_days = 0;
        for (; next < search->n_visits && search->visits[next].place == place; next++) {
            if (n_days == 0 || search->days[n_days - 1] != search->visits[next].day) {
                search->home_ends[n_days] = 0;
                search->days[n_days++] = search->visits[next].day;
            }
        }
        has_room = add_homes(out, search, place, n_days);
    }
    return has_room;
}

enum ica_status ica_homes_find(struct ica_homes *out, const struct ica_capture captures[], size_t n,
                               struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    struct search search = {
        .visits = ica_scratch_array(&scratch, n, sizeof *search.visits),
        .weeks = ica_scratch_array(&scratch, n, sizeof *search.weeks),
        .days = ica_scratch_array(&scratch, n, sizeof *search.days),
        .home_ends = ica_scratch_array(&scratch, n, sizeof *search.home_ends),
    };
    struct cell *cells = ica_scratch_array(&scratch, n, sizeof *cells);
    bool has_room = !scratch.failed;
    *out = (struct ica_homes){0};
    if (has_room) {
        collect_visits(&search, captures, n);
    }
    if (search.n_visits > 0) {
        collect_weeks(&search);
        find_places(&search, cells);
        has_room = judge_places(out, &search);
    }
    ica_scratch_clear(&scratch);
    if (!has_room) {
        ica_homes_clear(out);
        return ica_error_nomem(err, "finding home");
    }
    return ICA_OK;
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
