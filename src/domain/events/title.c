/* SPDX-License-Identifier: Apache-2.0 */
/* Writes and parses the titles of events. The roll is the whole set of photos; a venue is where an
 * event took place.
 *
 * A title leads with what sets the event apart from the others in the roll: its album, else an
 * occasion, else the place if it is away from home, else what the photos show, else the home town.
 * The snapshots between events say so, and get their month, so that they do not look like trips. */
#include "domain/events/title.h"
#include "base/text.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "domain/description/distinct_texts.h"
#include "domain/events/albums.h"
#include "domain/events/calendar.h"
#include "domain/events/venue.h"

/* These thresholds are heuristics. bench/bench_titles.py checks the shares that make an
 * occasion. */
#define MAX_HOLIDAY_DAYS   6 /* longest event that is titled just "Christmas 2025" */
#define MAX_OCCASION_DAYS  2 /* a longer event is named only after what most of it shows */
#define MAX_SUBJECT_DAYS   45
#define MIN_DATE_SHARE     0.4 /* share of the photos that must be from a holiday's dates */
#define MIN_CEREMONY_SHARE 0.22
#define MIN_ACTIVITY_SHARE 0.28
#define MIN_LONG_SHARE     0.5
#define MIN_SHOWING        1.5 /* photos: one candle does not make a birthday */
#define MAX_FEAST_DAYS     3   /* no event at home is longer */
#define MAX_WEEK_DAYS      10  /* the last week of a month takes the remaining days */
#define MAX_EVERYDAY_PACE  1.5 /* photos a day, where no position tells home from a trip */

enum detail { DETAIL_SHORT, DETAIL_DATE, DETAIL_TIME };

/* ---- The occasion ---------------------------------------------------------------------------- */

static int month_and_day(int64_t day)
{
    struct ica_date date = ica_date_of_day(day);
    return 100 * date.month + date.day;
}

static bool is_christmas(int64_t time_s)
{
    int day = month_and_day(ica_day_of_time(time_s));
    return day >= 1224 && day <= 1226;
}

/* From five in the afternoon to five in the morning. */
static bool is_new_years_eve(int64_t time_s)
{
    return month_and_day(ica_day_of_time(time_s - 17 * ICA_HOUR_S)) == 1231 &&
           month_and_day(ica_day_of_time(time_s - 5 * ICA_HOUR_S)) == 1231;
}

static bool is_mostly_during(const struct ica_title_context *context,
                             const struct ica_cluster *event, bool (*is_during)(int64_t time_s))
{
    size_t n = 0;
    for (size_t m = 0; m < event->n_members; m++) {
        const struct ica_capture *capture = &context->captures[event->members[m]];
        n += capture->has_time && !capture->is_secondhand && is_during(capture->clock_s);
    }
    return (double)n >= MIN_DATE_SHARE * (double)event->n_members;
}

static bool is_in_season(const struct ica_occasion *holiday, int64_t day)
{
    return month_and_day(day) >= holiday->season_from && month_and_day(day) <= holiday->season_to;
}

static bool is_shown(struct ica_occasion_guess guess, size_t n_photos,
                     const struct ica_period *period)
{
    if (!guess.occasion || guess.share * (double)n_photos < MIN_SHOWING ||
        ica_period_days(period) > MAX_SUBJECT_DAYS ||
        (guess.occasion->kind == ICA_OCCASION_HOLIDAY &&
         !is_in_season(guess.occasion, period->first_day))) {
        return false;
    }
    if (ica_period_days(period) > MAX_OCCASION_DAYS) {
        return guess.share >= MIN_LONG_SHARE;
    }
    bool is_activity = guess.occasion->kind == ICA_OCCASION_ACTIVITY;
    return guess.share >= (is_activity ? MIN_ACTIVITY_SHARE : MIN_CEREMONY_SHARE);
}

/* A wedding at Christmas is a wedding, but a party on New Year's Eve is New Year's Eve. */
static const struct ica_occasion *choose_occasion(const struct ica_title_context *context,
                                                  const struct ica_cluster *event,
                                                  const struct ica_period *period,
                                                  struct ica_occasion_guess guess)
{
    const struct ica_occasion *shown =
        is_shown(guess, event->n_members, period) ? guess.occasion : NULL;
    if (shown && shown->kind != ICA_OCCASION_ACTIVITY && guess.share >= MIN_LONG_SHARE) {
        return shown;
    }
    if (is_mostly_during(context, event, is_christmas)) {
        return &ica_occasions[ICA_OCCASION_CHRISTMAS];
    }
    if (is_mostly_during(context, event, is_new_years_eve)) {
        return &ica_occasions[ICA_OCCASION_NEW_YEARS_EVE];
    }
    return shown;
}

/* ---- The title ------------------------------------------------------------------------------- */

/* The year of a holiday; that of New Year's Eve is the old one. */
static int year_of(const struct ica_period *period)
{
    return ica_date_of_day(ica_day_of_time(period->start_s - 5 * ICA_HOUR_S)).year;
}

static bool is_within_month(const struct ica_period *period)
{
    return ica_date_of_day(period->first_day).day + ica_period_days(period) - 1 ==
           ica_date_of_day(period->last_day).day;
}

static bool is_everyday(const struct ica_title_context *context, const struct ica_cluster *event,
                        const struct ica_period *period, const struct ica_venue *venue)
{
    int64_t days = ica_period_days(period);
    return !period->precision && days > MAX_FEAST_DAYS && is_within_month(period) &&
           (venue->n_places > 0 ? venue->is_home
                                : !ica_rhythm_is_sparse(&context->rhythm, period->first_day) &&
                                      (double)event->n_members <= MAX_EVERYDAY_PACE * (double)days);
}

/* The whole month, unless the period is a week of it or goes beyond it. */
static struct ica_period rounded_to_month(struct ica_period period)
{
    if (is_within_month(&period) && ica_period_days(&period) > MAX_WEEK_DAYS) {
        struct ica_date date = ica_date_of_day(period.first_day);
        period.first_day -= date.day - 1;
        period.last_day = period.first_day + ica_days_in_month(date.year, date.month) - 1;
    }
    return period;
}

static void write_date(const struct ica_period *period, enum ica_language language,
                       enum detail detail, char text[ICA_PERIOD_TEXT_SIZE])
{
    ica_period_write(period, language, text);
    if (detail == DETAIL_TIME && ica_period_days(period) == 1) {
        size_t length = strlen(text);
        int minutes = (int)(period->start_s - period->first_day * ICA_DAY_S) / 60;
        (void)snprintf(text + length, ICA_PERIOD_TEXT_SIZE - length, ", %02d:%02d", minutes / 60,
                       minutes % 60);
    }
}

static void write_title(const struct ica_title_context *context, const struct ica_cluster *event,
                        enum detail detail, struct ica_description *description)
{
    enum ica_language language = context->language;
    char *text = description->text;
    const size_t size = sizeof description->text;
    const struct ica_album *album =
        ica_album_of_event(context->captures, event->members, event->n_members);
    struct ica_period period;
    if ((event->unclustered && event->n_members > 1) ||
        !ica_period_find(context->captures, event->members, event->n_members, &period)) {
        (void)snprintf(text, size, "%s",
                       album && !event->unclustered ? album->title : ica_title_undated(language));
        return;
    }
    const struct ica_occasion *occasion =
        choose_occasion(context, event, &period, description->occasion);
    struct ica_venue venue = ica_venue_find(context->captures, event->members, event->n_members,
                                            &context->homes, language);
    bool is_away = venue.n_places > 0 && !venue.is_home;
    bool has_subject = *description->subject && ica_period_days(&period) <= MAX_SUBJECT_DAYS;
    char place[ICA_VENUE_TEXT_SIZE];
    char date[ICA_PERIOD_TEXT_SIZE];
    ica_venue_write(&venue, language, place);
    write_date(&period, language, detail, date);

    if (album) {
        bool has_date = strstr(album->title, date) != NULL; /* "Summer of 1969" */
        (void)snprintf(text, size, "%s%s%s", album->title, has_date ? "" : ", ",
                       has_date ? "" : date);
    } else if (occasion && is_away) {
        (void)snprintf(text, size, "%s%s%s, %s", occasion->names[language],
                       ica_venue_preposition(&venue, language), place, date);
    } else if (occasion && occasion->kind == ICA_OCCASION_HOLIDAY && detail == DETAIL_SHORT &&
               ica_period_days(&period) <= MAX_HOLIDAY_DAYS) {
        (void)snprintf(text, size, "%s %d", occasion->names[language], year_of(&period));
    } else if (!occasion && is_everyday(context, event, &period, &venue)) {
        static const char *const everyday[ICA_LANGUAGE_COUNT] = {"Everyday photos", "Dia a dia",
                                                                 "Día a día"};
        period = detail == DETAIL_SHORT ? rounded_to_month(period) : period;
        ica_period_write(&period, language, date);
        (void)snprintf(text, size, "%s, %s", everyday[language], date);
    } else {
        const char *lead = occasion                  ? occasion->names[language]
                           : has_subject && !is_away ? description->subject
                                                     : place;
        (void)snprintf(text, size, "%s%s%s", lead, *lead ? ", " : "", date);
        ica_text_capitalise(text);
    }
}

enum ica_status ica_title_context_init(struct ica_title_context *context,
                                       const struct ica_capture captures[], size_t n,
                                       enum ica_language language, struct ica_error *err)
{
    *context = (struct ica_title_context){.captures = captures, .language = language};
    enum ica_status status = ica_rhythm_find(&context->rhythm, captures, n, err);
    return status ? status : ica_homes_find(&context->homes, captures, n, err);
}

void ica_title_context_clear(struct ica_title_context *context)
{
    ica_homes_clear(&context->homes);
    ica_rhythm_clear(&context->rhythm);
}

static int compare_texts(const void *a, const void *b)
{
    return strcmp((*(struct ica_description *const *)a)->text,
                  (*(struct ica_description *const *)b)->text);
}

enum ica_status ica_titles_write(const struct ica_title_context *context,
                                 const struct ica_cluster events[], size_t n,
                                 struct ica_description descriptions[], struct ica_error *err)
{
    struct ica_description **sorted = ica_array_new(n, sizeof(struct ica_description *));
    if (!sorted) {
        return ica_error_nomem(err, "the titles");
    }
    for (size_t i = 0; i < n; i++) {
        write_title(context, &events[i], DETAIL_SHORT, &descriptions[i]);
        sorted[i] = &descriptions[i];
    }
    for (enum detail detail = DETAIL_DATE; detail <= DETAIL_TIME; detail++) {
        qsort(sorted, n, sizeof(struct ica_description *), compare_texts);
        for (size_t begin = 0, end = 0; begin < n; begin = end) {
            while (end < n && compare_texts(&sorted[begin], &sorted[end]) == 0) {
                end++;
            }
            for (size_t i = begin; i < end && end - begin > 1; i++) {
                write_title(context, &events[sorted[i] - descriptions], detail, sorted[i]);
            }
        }
    }
    free(sorted);
    return ica_texts_number(descriptions, n, err);
}

/* ---- Reading a title ------------------------------------------------------------------------- */

/* Whether the first `length` bytes end with `pattern`, in which 0 stands for any digit. */
static bool ends_like(const char *text, size_t length, const char *pattern)
{
    size_t n = strlen(pattern);
    bool matches = n <= length;
    for (size_t i = 0; i < n && matches; i++) {
        char c = text[length - n + i];
        matches = pattern[i] == '0' ? c >= '0' && c <= '9' : c == pattern[i];
    }
    return matches;
}

/* Without the time of day and the number that tell equal titles apart. */
static size_t length_to_year(const char *title)
{
    const char *number = strrchr(title, '(');
    size_t length = strlen(title);
    if (number && number > title && ends_like(title, length, "0)")) {
        length = (size_t)(number - title) - 1;
    }
    return length - (ends_like(title, length, ", 00:00") ? strlen(", 00:00") : 0);
}

static bool begins_like_date(const char *text)
{
    bool is_date = *text >= '0' && *text <= '9';
    for (int i = 0; i < 12 * ICA_LANGUAGE_COUNT && !is_date; i++) {
        const char *month = ica_month_name(i % 12 + 1, (enum ica_language)(i / 12));
        size_t n = strlen(month);
        is_date = (*text | 0x20) == (*month | 0x20) && strncmp(text + 1, month + 1, n - 1) == 0 &&
                  (text[n] == ' ' || text[n] == '-');
    }
    return is_date;
}

/* Where the date begins in the first `length` bytes; `length` if there is none. */
static size_t find_date(const char *title, size_t length)
{
    if (!ends_like(title, length, "0000")) {
        return length;
    }
    size_t start = length;
    while (start > 0 && !ends_like(title, start, ", ")) {
        start--;
    }
    if (begins_like_date(title + start)) {
        return start;
    }
    return ends_like(title, length, " 0000") ? length - strlen("0000") : length;
}

const char *ica_title_undated(enum ica_language language)
{
    static const char *const undated[ICA_LANGUAGE_COUNT] = {"Undated", "Sem data", "Sin fecha"};
    return undated[language];
}

size_t ica_title_length_without_date(const char *title)
{
    size_t length = length_to_year(title);
    size_t start = find_date(title, length);
    if (start == length) {
        return strlen(title);
    }
    return start == 0 ? 0 : start - (ends_like(title, start, ", ") ? 2 : 1);
}

static bool spells_period(const char *title, const struct ica_period *period,
                          enum ica_language language)
{
    size_t length = length_to_year(title);
    size_t start = find_date(title, length);
    char date[ICA_PERIOD_TEXT_SIZE];
    if (start == length) { /* a decade, or a year inside the name of an album */
        ica_period_write(period, language, date);
        return strstr(title, date) != NULL;
    }
    if (start > 0 && !ends_like(title, start, ", ") &&
        ica_period_days(period) <= MAX_HOLIDAY_DAYS) {
        (void)snprintf(date, sizeof date, "%d", year_of(period));
    } else {
        ica_period_write(period, language, date);
    }
    if (start == 0) {
        ica_text_capitalise(date);
    }
    return strlen(date) == length - start && strncmp(title + start, date, length - start) == 0;
}

bool ica_title_has_period(const char *title, const struct ica_period *period,
                          enum ica_language language)
{
    struct ica_period month = rounded_to_month(*period);
    return spells_period(title, period, language) || spells_period(title, &month, language);
}
