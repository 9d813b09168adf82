/* SPDX-License-Identifier: Apache-2.0 */
/* Reads one date, which may be an end of a range: "12 July 2025", "July", "last summer". */
#include "domain/search/date_phrase.h"

#include <string.h>

#include "base/memory.h"

#define MAX_PARTS 5
#define LEAP_YEAR 2000
#define SATURDAY  5
#define MAX_AGO   200 /* years */
#define FILLERS   "of|de|do|del"

/* In a pattern, a letter is an ica_date_part, 'Y' is a year in digits or in words ("last year"),
 * and '/' requires a slash, dash or dot without spaces. */
struct match {
    const char *pattern;
    int64_t today;
    size_t n_parts;
    char kinds[MAX_PARTS + 1];
    struct ica_date_word parts[MAX_PARTS];
};

/* NULL if the pattern has no such part. */
static const struct ica_date_word *part_of(const struct match *match, char kind)
{
    const char *found = strchr(match->kinds, kind);
    return found ? &match->parts[found - match->kinds] : NULL;
}

static int value_of(const struct match *match, char kind)
{
    const struct ica_date_word *part = part_of(match, kind);
    return part ? part->value : 0;
}

/* ---- Days ---- */

struct ica_yearly ica_single_date_yearly(const struct ica_single_date *date)
{
    int start = 100 * date->date.month;
    int day = date->date.day;
    return start ? (struct ica_yearly){ICA_YEARLY_DAYS, start + (day ? day : 1),
                                       start + (day ? day : 31)}
                 : date->period;
}

/* The latest occurrence that has begun by `today` or, if `is_over`, ended before it. */
static struct ica_day_range latest(struct ica_yearly yearly, enum ica_hemisphere hemisphere,
                                   int64_t today, bool is_over)
{
    for (int year = ica_date_of_day(today).year;; year--) {
        struct ica_day_range days = ica_yearly_days(yearly, year, hemisphere);
        if (days.first <= days.last && (is_over ? days.last < today : days.first <= today)) {
            return days;
        }
    }
}

struct ica_day_range ica_single_date_days(const struct ica_single_date *date,
                                          enum ica_hemisphere hemisphere, int64_t today)
{
    struct ica_yearly yearly = ica_single_date_yearly(date);
    if (date->has_days) {
        return date->days[hemisphere];
    }
    return date->date.year
               ? ica_yearly_days(yearly, date->date.year + date->period_year, hemisphere)
               : latest(yearly, hemisphere, today, false);
}

bool ica_single_date_is_valid(const struct ica_single_date *date)
{
    struct ica_date d = date->date;
    bool has_month = d.month >= 1 && d.month <= 12;
    return date->n_words > 0 &&
           (d.day ? has_month && d.day <= ica_days_in_month(d.year ? d.year : LEAP_YEAR, d.month)
                  : has_month || d.month == 0);
}

static void set_days(struct ica_single_date *out, int64_t first, int64_t last)
{
    out->has_days = true;
    out->days[ICA_NORTH] = out->days[ICA_SOUTH] = (struct ica_day_range){first, last};
}

static void set_years(struct ica_single_date *out, int first, int last)
{
    set_days(out, ica_day_number((struct ica_date){first, 1, 1}),
             ica_day_number((struct ica_date){last, 12, 31}));
}

static struct ica_date months_before(struct ica_date date, int n)
{
    int months = 12 * date.year + date.month - 1 - n;
    return (struct ica_date){months / 12, months % 12 + 1, date.day};
}

/* ---- What the patterns mean. Each returns false if its parts make no date. ---- */

typedef bool interpret(const struct match *match, struct ica_single_date *out);

/* "12 July 2025", "summer 2024", "July" */
static bool named(const struct match *match, struct ica_single_date *out)
{
    const struct ica_date_word *period = part_of(match, ICA_PART_PERIOD);
    out->date = (struct ica_date){value_of(match, 'Y'), value_of(match, ICA_PART_MONTH),
                                  value_of(match, ICA_PART_DAY)};
    if (period) {
        out->period = period->yearly;
        out->period_year = period->value;
    }
    if (!out->date.year) {
        out->certainty = (period ? period : &match->parts[0])->certainty;
    }
    if (!out->date.year && out->date.day && out->date.month) { /* "3 may"; but "2 out" */
        bool is_fragment = part_of(match, ICA_PART_MONTH)->certainty == ICA_DATE_FRAGMENT;
        out->certainty = is_fragment ? ICA_DATE_AMBIGUOUS : ICA_DATE_CERTAIN;
    }
    return true;
}

/* The day comes first, unless that is impossible or the year does. */
static bool numeric(const struct match *match, struct ica_single_date *out)
{
    bool is_year_first = match->kinds[0] == ICA_PART_YEAR;
    int first = match->parts[is_year_first].value;
    int second = match->n_parts == 3 ? match->parts[is_year_first + 1].value : 0;
    int year = value_of(match, ICA_PART_YEAR);
    if (!year) {
        year = 2000 + match->parts[2].value;
        year -= year > ica_date_of_day(match->today).year ? 100 : 0;
    }
    out->date = is_year_first || second == 0 || second > 12
                    ? (struct ica_date){year, first, second}
                    : (struct ica_date){year, second, first};
    return first > 0 && (second > 0 || match->n_parts == 2) && ica_single_date_is_valid(out);
}

/* "2019-21" */
static bool short_years(const struct match *match, struct ica_single_date *out)
{
    int first = match->parts[0].value;
    int last = first - first % 100 + match->parts[1].value;
    set_years(out, first, last);
    return last > first && last <= ica_date_of_day(match->today).year + 1;
}

/* "winter 2024/25" */
static bool straddling_season(const struct match *match, struct ica_single_date *out)
{
    struct ica_yearly season = match->parts[0].yearly;
    int year = match->parts[1].value;
    out->has_days = true;
    for (enum ica_hemisphere h = 0; h < ICA_HEMISPHERE_COUNT; h++) {
        out->days[h] = ica_yearly_days(season, year, h);
    }
    return match->parts[2].value % 100 == (year + 1) % 100;
}

static bool decade(const struct match *match, struct ica_single_date *out)
{
    set_years(out, match->parts[0].value, match->parts[0].value + 9);
    return true;
}

static bool near_day(const struct match *match, struct ica_single_date *out)
{
    out->date = ica_date_of_day(match->today - match->parts[0].value);
    return true;
}

static bool weekday(const struct match *match, struct ica_single_date *out)
{
    int n_days = (ica_weekday(match->today) - value_of(match, ICA_PART_WEEKDAY) + 6) % 7 + 1;
    out->date = ica_date_of_day(match->today - n_days);
    return true;
}

/* "last summer" is over; "this summer" has at least begun. */
static bool recent(const struct match *match, struct ica_single_date *out)
{
    const struct ica_date_word *month = part_of(match, ICA_PART_MONTH);
    const struct ica_single_date in_month = {.date.month = value_of(match, ICA_PART_MONTH)};
    struct ica_yearly yearly =
        month ? ica_single_date_yearly(&in_month) : part_of(match, ICA_PART_PERIOD)->yearly;
    out->has_days = true;
    for (enum ica_hemisphere h = 0; h < ICA_HEMISPHERE_COUNT; h++) {
        out->days[h] = latest(yearly, h, match->today, part_of(match, ICA_PART_LAST) != NULL);
    }
    return !month || month->certainty != ICA_DATE_FRAGMENT;
}

/* "this year", "last week", "two months ago": a whole unit of the calendar. */
static bool units_ago(const struct match *match, struct ica_single_date *out)
{
    int n = value_of(match, ICA_PART_NUMBER) + (part_of(match, ICA_PART_LAST) != NULL);
    int unit = value_of(match, ICA_PART_UNIT);
    int day_of_week = ica_weekday(match->today);
    int64_t monday = match->today - day_of_week - 7 * (int64_t)n;
    struct ica_date today = ica_date_of_day(match->today);
    if (unit == ICA_UNIT_DAY) {
        out->date = ica_date_of_day(match->today - n);
        return part_of(match, ICA_PART_NUMBER) != NULL; /* "last day of school" */
    }
    if (unit == ICA_UNIT_WEEKEND) {
        monday -= n == 0 && day_of_week < SATURDAY ? 7 : 0; /* no photo is from the future */
        set_days(out, monday + SATURDAY, monday + 6);
    } else if (unit == ICA_UNIT_WEEK) {
        set_days(out, monday, monday + 6);
    } else if (unit == ICA_UNIT_MONTH) {
        out->date = months_before((struct ica_date){today.year, today.month, 0}, n);
    } else {
        out->date.year = today.year - n;
    }
    return unit != ICA_UNIT_YEAR || n <= MAX_AGO;
}

/* "last 30 days": up to today. */
static bool last_units(const struct match *match, struct ica_single_date *out)
{
    int n = value_of(match, ICA_PART_NUMBER);
    int unit = value_of(match, ICA_PART_UNIT);
    int64_t first = match->today - (unit == ICA_UNIT_DAY ? n : 7 * n);
    if (unit == ICA_UNIT_MONTH || unit == ICA_UNIT_YEAR) {
        int n_months = unit == ICA_UNIT_YEAR ? 12 * n : n;
        first = ica_day_number(months_before(ica_date_of_day(match->today), n_months));
    }
    set_days(out, first, match->today);
    return unit != ICA_UNIT_WEEKEND && (unit != ICA_UNIT_YEAR || n <= MAX_AGO);
}

/* ---- Matching ---- */

/* If two rules match equally many words, the first wins. */
static const struct rule {
    const char *patterns; /* separated by spaces */
    interpret *meaning;
} rules[] = {
    {"LU UL TU NUA BNU BNUA", units_ago},
    {"y/d/d d/d/y d/d/d y/d d/y", numeric},
    {"y/d", short_years},
    {"Py/d Py/y", straddling_season},
    {"DMY MDY MY YM PY YP DM MD DY M P Y D", named},
    {"LP PL TP LM ML TM", recent},
    {"LW WL", weekday},
    {"LNU", last_units},
    {"R", near_day},
    {"X", decade},
};

static struct ica_single_date read_by(const struct rule *first, size_t n_rules,
                                      const struct ica_query_words *words, size_t at,
                                      int64_t today);

static struct ica_date_word read_part(const struct ica_query_words *words, size_t at, char kind,
                                      int64_t today)
{
    enum ica_date_part part = kind == 'Y' ? ICA_PART_YEAR : (enum ica_date_part)kind;
    struct ica_date_word word = ica_date_word_read(words, at, part, ica_date_of_day(today).year);
    if (kind == 'Y' && word.n_words == 0) {
        struct ica_single_date ago = read_by(rules, 1, words, at, today);
        word.n_words = ago.date.year && !ago.date.month ? ago.n_words : 0;
        word.value = ago.date.year;
    }
    return word;
}

static bool follows_slash(const struct ica_query_words *words, size_t at)
{
    const struct ica_query_word *word = &words->items[at];
    return at < words->n && word->is_joined && word->separator && strchr("/-.", word->separator);
}

/* The number of words that the pattern matches; 0 if it does not. */
static size_t match_pattern(struct match *match, const struct ica_query_words *words, size_t first)
{
    size_t at = first;
    for (const char *kind = match->pattern; *kind && *kind != ' '; kind++) {
        if (*kind == '/') {
            if (!follows_slash(words, at)) {
                return 0;
            }
            continue;
        }
        at += at > first ? ica_query_words_match(words, at, FILLERS) : 0;
        struct ica_date_word part = read_part(words, at, *kind, match->today);
        if (part.n_words == 0) {
            return 0;
        }
        match->kinds[match->n_parts] = *kind;
        match->parts[match->n_parts++] = part;
        at += part.n_words;
    }
    return at - first;
}

static struct ica_single_date read_by(const struct rule *first, size_t n_rules,
                                      const struct ica_query_words *words, size_t at, int64_t today)
{
    struct ica_single_date best = {0};
    for (const struct rule *rule = first; rule < first + n_rules; rule++) {
        for (const char *pattern = rule->patterns; *pattern; pattern += strspn(pattern, " ")) {
            struct match match = {.pattern = pattern, .today = today};
            struct ica_single_date date = {.n_words = match_pattern(&match, words, at),
                                           .certainty = ICA_DATE_CERTAIN};
            if (date.n_words > best.n_words && rule->meaning(&match, &date)) {
                best = date;
            }
            pattern += strcspn(pattern, " ");
        }
    }
    return best;
}

struct ica_single_date ica_single_date_read(const struct ica_query_words *words, size_t at,
                                            int64_t today)
{
    return read_by(rules, ICA_ARRAY_LEN(rules), words, at, today);
}
