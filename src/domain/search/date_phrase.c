/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/search/date_phrase.h"

#include "base/memory.h"

#define ARTICLES "the|o|a|os|as|el|la|los|las"
#define FROM     "from|de|do|da|desde|del"
#define TO       "to|until|till|through|a|ao|al|ate|hasta"

static const struct ica_day_range all_days = {ICA_NO_FIRST_DAY, ICA_NO_LAST_DAY};

struct reader {
    const struct ica_query_words *words;
    int64_t today;
};

/* Read a date, with an optional article before it. */
static struct ica_single_date read_date(const struct reader *reader, size_t at)
{
    struct ica_single_date date = ica_single_date_read(reader->words, at, reader->today);
    if (date.n_words == 0 && ica_query_words_match(reader->words, at, ARTICLES)) {
        date = ica_single_date_read(reader->words, at + 1, reader->today);
        date.n_words += date.n_words > 0;
    }
    return date;
}

static bool recurs(const struct ica_single_date *date)
{
    return !date->has_days && !date->date.year;
}

/* ---- One date ---- */

static struct ica_date_span span_of(const struct ica_single_date *date, int64_t today)
{
    struct ica_date_span span = {.days = {all_days, all_days}};
    /* "winter 2024" has January and December of that year. */
    bool is_season = !date->has_days && date->period.kind == ICA_YEARLY_SEASON;
    if (recurs(date) || is_season) {
        span.yearly = ica_single_date_yearly(date);
    }
    for (enum ica_hemisphere h = 0; h < ICA_HEMISPHERE_COUNT && !recurs(date); h++) {
        span.days[h] = is_season ? ica_yearly_days((struct ica_yearly){0}, date->date.year, h)
                                 : ica_single_date_days(date, h, today);
    }
    return span;
}

/* The year of "July and August 2024" is July's too. */
static int year_of_alternatives(const struct reader *reader, size_t at)
{
    while (at < reader->words->n) {
        size_t n_joining = ica_query_words_match(reader->words, at, ICA_ALTERNATIVE_WORDS);
        struct ica_single_date next = read_date(reader, at + n_joining);
        if ((!n_joining && reader->words->items[at].separator != ',') || next.n_words == 0 ||
            (!next.date.month && next.period.kind == ICA_YEARLY_ALL)) {
            break;
        }
        if (next.date.year) {
            return next.date.year;
        }
        at += n_joining + next.n_words;
    }
    return 0;
}

static struct ica_date_phrase read_single(const struct reader *reader, size_t at)
{
    struct ica_single_date date = ica_single_date_read(reader->words, at, reader->today);
    if (date.n_words > 0 && recurs(&date)) {
        date.date.year = year_of_alternatives(reader, at + date.n_words);
        date.certainty = date.date.year ? ICA_DATE_CERTAIN : date.certainty;
    }
    return ica_single_date_is_valid(&date) && date.certainty != ICA_DATE_FRAGMENT
               ? (struct ica_date_phrase){date.n_words, date.certainty == ICA_DATE_AMBIGUOUS,
                                          span_of(&date, reader->today)}
               : (struct ica_date_phrase){0};
}

/* ---- Ranges ---- */

/* Give each end what only the other one says: "12-16 July 2025", "July 12-16". */
static void complete_ends(struct ica_single_date *from, struct ica_single_date *to, int64_t today)
{
    bool shares_month = from->date.day && to->date.day && (!from->date.month || !to->date.month);
    if (shares_month) {
        from->date.month = from->date.month ? from->date.month : to->date.month;
        to->date.month = to->date.month ? to->date.month : from->date.month;
    }
    if (recurs(from) == recurs(to) || !ica_single_date_is_valid(from) ||
        !ica_single_date_is_valid(to)) {
        return;
    }
    bool lacks_start = recurs(from);
    struct ica_single_date *open = lacks_start ? from : to;
    struct ica_day_range known = ica_single_date_days(lacks_start ? to : from, ICA_NORTH, today);
    open->date.year = ica_date_of_day(lacks_start ? known.last : known.first).year;
    struct ica_day_range days = ica_single_date_days(open, ICA_NORTH, today);
    if (!shares_month && (lacks_start ? days.first > known.last : days.last < known.first)) {
        open->date.year += lacks_start ? -1 : 1; /* "November to February 2024" */
    }
}

/* False if the ends do not form a range. */
static bool join_ends(const struct ica_single_date *from, const struct ica_single_date *to,
                      int64_t today, struct ica_date_span *out)
{
    *out = (struct ica_date_span){.days = {all_days, all_days}};
    if (!ica_single_date_is_valid(from) || !ica_single_date_is_valid(to)) {
        return false;
    }
    if (recurs(from)) { /* then `to` recurs too */
        struct ica_yearly first = ica_single_date_yearly(from);
        struct ica_yearly last = ica_single_date_yearly(to);
        bool runs_backwards = first.from / 100 == last.to / 100 && first.from > last.to;
        out->yearly = (struct ica_yearly){first.kind, first.from, last.to};
        return first.kind == last.kind && first.kind != ICA_YEARLY_EASTER && !runs_backwards;
    }
    for (enum ica_hemisphere h = 0; h < ICA_HEMISPHERE_COUNT; h++) {
        out->days[h] = (struct ica_day_range){ica_single_date_days(from, h, today).first,
                                              ica_single_date_days(to, h, today).last};
    }
    return out->days[ICA_NORTH].first <= out->days[ICA_NORTH].last;
}

static struct ica_date_phrase read_range(const struct reader *reader, size_t first)
{
    const struct ica_query_words *words = reader->words;
    bool is_between = ica_query_words_match(words, first, "between|entre") > 0;
    size_t at = first + (is_between ? 1 : ica_query_words_match(words, first, FROM));
    struct ica_single_date from =
        at > first ? read_date(reader, at) : ica_single_date_read(words, at, reader->today);
    at += from.n_words;
    size_t n_joining = ica_query_words_match(words, at, is_between ? "and|e|y" : TO);
    if (from.n_words == 0 || at == words->n || (!n_joining && words->items[at].separator != '-')) {
        return (struct ica_date_phrase){0};
    }
    struct ica_single_date to = read_date(reader, at + n_joining);
    struct ica_date_phrase phrase = {.n_words = at + n_joining + to.n_words - first};
    complete_ends(&from, &to, reader->today);
    return join_ends(&from, &to, reader->today, &phrase.span) ? phrase
                                                              : (struct ica_date_phrase){0};
}

static const struct limit {
    const char *phrases;
    bool is_upper;
    bool is_inclusive;
} limits[] = {
    {"before|antes de|antes do|antes da|antes del", true, false},
    {"until|till|up to|ate|hasta", true, true},
    {"after|depois de|depois do|depois da|apos|despues de|despues del", false, false},
    {"since|desde|a partir de|a partir do|a partir da|a partir del", false, true},
};

static struct ica_day_range apply_limit(const struct limit *limit, struct ica_day_range days)
{
    return limit->is_upper
               ? (struct ica_day_range){ICA_NO_FIRST_DAY,
                                        limit->is_inclusive ? days.last : days.first - 1}
               : (struct ica_day_range){limit->is_inclusive ? days.first : days.last + 1,
                                        ICA_NO_LAST_DAY};
}

static struct ica_date_phrase read_open_range(const struct reader *reader, size_t at)
{
    struct ica_date_phrase phrase = {0};
    for (size_t i = 0; i < ICA_ARRAY_LEN(limits); i++) {
        size_t n = ica_query_words_match(reader->words, at, limits[i].phrases);
        struct ica_single_date date = n ? read_date(reader, at + n) : (struct ica_single_date){0};
        if (ica_single_date_is_valid(&date) && date.certainty != ICA_DATE_FRAGMENT) {
            phrase.n_words = n + date.n_words;
            for (enum ica_hemisphere h = 0; h < ICA_HEMISPHERE_COUNT; h++) {
                phrase.span.days[h] =
                    apply_limit(&limits[i], ica_single_date_days(&date, h, reader->today));
            }
        }
    }
    return phrase;
}

struct ica_date_phrase ica_date_phrase_read(const struct ica_query_words *words, size_t at,
                                            int64_t today)
{
    const struct reader reader = {words, today};
    const struct ica_date_phrase readings[] = {read_single(&reader, at), read_range(&reader, at),
                                               read_open_range(&reader, at)};
    struct ica_date_phrase best = {0};
    for (size_t i = 0; i < ICA_ARRAY_LEN(readings); i++) {
        if (readings[i].n_words > best.n_words &&
            ica_query_words_stand_alone(words, at, at + readings[i].n_words)) {
            best = readings[i];
        }
    }
    return best;
}
