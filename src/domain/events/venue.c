/* SPDX-License-Identifier: Apache-2.0 */
/* Names an event's venue (where it took place) as briefly as possible: one or two towns, islands or
 * parks, a region, or up to three countries. A capture is a photo's time and position. */
#include "domain/events/venue.h"

#include <stdio.h>
#include <string.h>

#include "base/memory.h"
#include "domain/events/calendar.h"

/* These thresholds are heuristics, not fitted to data. */
#define SAMPLE_SIZE 64
/* Outings nearer than a trip still have a town of their own: Potsdam, for someone in Berlin. */
#define HOME_TOWN_KM 12.0
/* A town with this many inhabitants is as well known as the island or park around it. */
#define KNOWN_TOWN 100000

/* Smaller towns name an event only if hardly any photos are farther from them than this. */
#define SAME_AREA_KM  40.0
#define MAX_FAR_SHARE 0.05

/* An event is cut into periods. Those within POSITION_REACH periods of a geotagged photo count as
 * located. That is at least an hour, but too little for the departure and the return to cover a
 * long event. */
#define N_PERIODS      20
#define MIN_PERIOD_S   1200
#define POSITION_REACH 3

/* A photo's stop is its town, or the island or park if that is better known. */
enum level { STOP, DESTINATION, REGION, COUNTRY, N_LEVELS };

/* The first rule that holds names the venue: this many places have this share of the photos. */
static const struct {
    enum level level;
    size_t n_places;
    double share;
} rules[] = {
    {STOP, 1, 0.7},     {DESTINATION, 1, 0.8}, {STOP, 2, 0.8},  {REGION, 1, 0.8},
    {COUNTRY, 1, 0.85}, {COUNTRY, 2, 0.85},    {COUNTRY, 3, 0},
};

struct tally {
    size_t n;
    struct ica_place places[SAMPLE_SIZE]; /* the most frequent first; ties by id */
    size_t counts[SAMPLE_SIZE];
};

static void count(struct tally *tally, struct ica_place place)
{
    size_t at = 0;
    if (place.id == 0) {
        return;
    }
    while (at < tally->n && tally->places[at].id != place.id) {
        at++;
    }
    size_t n_photos = at < tally->n ? tally->counts[at] + 1 : 1;
    tally->n += at == tally->n;
    for (; at > 0 && (n_photos > tally->counts[at - 1] ||
                      (n_photos == tally->counts[at - 1] && place.id < tally->places[at - 1].id));
         at--) {
        tally->places[at] = tally->places[at - 1];
        tally->counts[at] = tally->counts[at - 1];
    }
    tally->places[at] = place;
    tally->counts[at] = n_photos;
}

static bool is_near_home(const struct ica_capture *capture, const struct ica_homes *homes)
{
    int64_t day = ica_day_of_time(capture->clock_s);
    return ica_homes_distance_km(homes, day, capture->position) <= HOME_TOWN_KM;
}

/* To someone who lives on an island, its name does not tell one outing from another. */
static bool has_home(uint32_t place, const struct ica_homes *homes)
{
    for (size_t i = 0; i < homes->n; i++) {
        struct ica_position at = homes->items[i].position;
        if (ica_gazetteer_contains(place, at.latitude, at.longitude)) {
            return true;
        }
    }
    return false;
}

static void count_location(struct tally tallies[N_LEVELS], const struct ica_location *at,
                           const struct ica_homes *homes)
{
    bool is_visit = at->destination.id && !has_home(at->destination.id, homes);
    count(&tallies[STOP],
          is_visit && at->town.population < KNOWN_TOWN ? at->destination : at->town);
    if (is_visit) {
        count(&tallies[DESTINATION], at->destination);
    }
    if (!at->region.is_obscure) {
        count(&tallies[REGION], at->region);
    }
    count(&tallies[COUNTRY], at->country);
}

static bool has_usable_date(const struct ica_capture *capture)
{
    return capture->has_date && !capture->precision && !ica_capture_has_default_date(capture);
}

/* Whether most periods that have photos are located. Counting photos instead would let a camera
 * without GPS outvote the phone beside it, so that is done only if no photo has both a date and a
 * position. */
static bool is_mostly_located(const struct ica_capture captures[], const size_t members[], size_t n)
{
    int64_t first_s = INT64_MAX;
    int64_t last_s = INT64_MIN;
    size_t n_located = 0;
    for (size_t i = 0; i < n; i++) {
        const struct ica_capture *capture = &captures[members[i]];
        n_located += capture->has_position;
        if (has_usable_date(capture)) {
            int64_t time_s = ica_capture_time_s(capture);
            first_s = time_s < first_s ? time_s : first_s;
            last_s = time_s > last_s ? time_s : last_s;
        }
    }
    int64_t period_s = first_s < last_s ? (last_s - first_s) / N_PERIODS + 1 : 0;
    period_s = period_s > MIN_PERIOD_S ? period_s : MIN_PERIOD_S;
    unsigned used = 0; /* one bit for each period */
    unsigned located = 0;
    for (size_t i = 0; i < n; i++) {
        const struct ica_capture *capture = &captures[members[i]];
        if (has_usable_date(capture)) {
            unsigned period = 1U << ((ica_capture_time_s(capture) - first_s) / period_s);
            used |= period;
            located |= capture->has_position ? period : 0;
        }
    }
    for (int i = 0; i < POSITION_REACH; i++) {
        located |= located << 1 | located >> 1;
    }
    return located ? 2 * __builtin_popcount(used & located) > __builtin_popcount(used)
                   : 2 * n_located > n;
}

/* Returns the size of the sample. */
static size_t take_sample(const struct ica_capture captures[], const size_t members[], size_t n,
                          const struct ica_capture *sample[SAMPLE_SIZE])
{
    size_t n_located = 0;
    for (size_t i = 0; i < n; i++) {
        n_located += captures[members[i]].has_position;
    }
    size_t size = ica_size_min(n_located, SAMPLE_SIZE);
    for (size_t i = 0, n_seen = 0, n_taken = 0; n_taken < size; i++) {
        if (captures[members[i]].has_position && n_seen++ == n_taken * n_located / size) {
            sample[n_taken++] = &captures[members[i]];
        }
    }
    return size;
}

/* Where the photos were taken that the tallies count. */
struct stops {
    size_t n;
    struct ica_position positions[SAMPLE_SIZE];
    struct ica_place towns[SAMPLE_SIZE];
};

static bool is_small_town(struct ica_place place)
{
    return place.kind == ICA_PLACE_TOWN && place.population < KNOWN_TOWN;
}

/* Whether the venue is only small towns, and photos from far away would be titled after them. Most
 * photos of a tour of three cities may be from the suburb where one stayed. */
static bool is_too_narrow(const struct ica_venue *venue, const struct stops *stops)
{
    size_t n_far = 0;
    for (size_t i = 0; i < stops->n; i++) {
        bool is_near = false;
        for (size_t p = 0; p < venue->n_places; p++) {
            is_near |= !is_small_town(venue->places[p]);
            for (size_t k = 0; k < stops->n && !is_near; k++) {
                is_near = stops->towns[k].id == venue->places[p].id &&
                          ica_position_distance_km(stops->positions[i], stops->positions[k]) <=
                              SAME_AREA_KM;
            }
        }
        n_far += !is_near;
    }
    return (double)n_far > MAX_FAR_SHARE * (double)stops->n;
}

static void apply_rules(const struct tally tallies[], const struct stops *stops,
                        struct ica_venue *venue)
{
    for (size_t r = 0; r < ICA_ARRAY_LEN(rules) && venue->n_places == 0; r++) {
        const struct tally *tally = &tallies[rules[r].level];
        size_t n = ica_size_min(rules[r].n_places, tally->n);
        size_t covered = 0;
        for (size_t i = 0; i < n; i++) {
            venue->places[i] = tally->places[i];
            covered += tally->counts[i];
        }
        venue->n_places = (double)covered >= rules[r].share * (double)stops->n ? n : 0;
        venue->n_places = is_too_narrow(venue, stops) ? 0 : venue->n_places;
    }
}

struct ica_venue ica_venue_find(const struct ica_capture captures[], const size_t members[],
                                size_t n, const struct ica_homes *homes, enum ica_language language)
{
    if (!is_mostly_located(captures, members, n)) {
        return (struct ica_venue){0};
    }
    const struct ica_capture *sample[SAMPLE_SIZE];
    size_t size = take_sample(captures, members, n, sample);
    bool is_home[SAMPLE_SIZE];
    size_t n_home = 0;
    for (size_t i = 0; i < size; i++) {
        is_home[i] = is_near_home(sample[i], homes);
        n_home += is_home[i];
    }
    struct ica_venue venue = {.is_home = 2 * n_home > size};
    struct tally tallies[N_LEVELS] = {0};
    struct stops stops = {0};
    /* Ignore photos from home in a trip, and photos from elsewhere in an event at home. */
    for (size_t i = 0; i < size; i++) {
        struct ica_position at = sample[i]->position;
        struct ica_location location;
        if (is_home[i] == venue.is_home &&
            ica_gazetteer_locate(at.latitude, at.longitude, language, &location)) {
            count_location(tallies, &location, homes);
            stops.positions[stops.n] = at;
            stops.towns[stops.n++] = location.town;
        }
    }
    apply_rules(tallies, &stops, &venue);
    if (venue.n_places == 1 && venue.places[0].is_obscure) {
        venue.country = tallies[COUNTRY].places[0].name;
    }
    return venue;
}

static const char *and_before(const char *name, enum ica_language language)
{
    if (language == ICA_LANGUAGE_ES) {
        return *name == 'I' ? " e " : " y ";
    }
    return language == ICA_LANGUAGE_PT ? " e " : " and ";
}

void ica_venue_write(const struct ica_venue *venue, enum ica_language language,
                     char text[ICA_VENUE_TEXT_SIZE])
{
    size_t length = 0;
    *text = 0;
    for (size_t i = 0; i < venue->n_places; i++) {
        const char *name = venue->places[i].name;
        const char *separator = i + 1 == venue->n_places ? and_before(name, language) : ", ";
        if (length + strlen(separator) + strlen(name) < ICA_VENUE_TEXT_SIZE) {
            length += (size_t)snprintf(text + length, ICA_VENUE_TEXT_SIZE - length, "%s%s",
                                       length ? separator : "", name);
        }
    }
    if (venue->country && length + strlen(", ") + strlen(venue->country) < ICA_VENUE_TEXT_SIZE) {
        (void)snprintf(text + length, ICA_VENUE_TEXT_SIZE - length, ", %s", venue->country);
    }
}

static bool has_any(const char *name, const char *const parts[])
{
    for (; *parts; parts++) {
        if (strstr(name, *parts)) {
            return true;
        }
    }
    return false;
}

const char *ica_venue_preposition(const struct ica_venue *venue, enum ica_language language)
{
    static const char *const with_the[] = {
        "United ",      "Republic",      "Islands",    "Netherlands", "Philippines",
        "Bahamas",      "Maldives",      "Seychelles", "Azores",      "Mountains",
        "Grand Canyon", "Peak District", "Isle of",    "Everglades",  NULL};
    const struct ica_place *place = &venue->places[0];
    bool is_town = place->kind == ICA_PLACE_TOWN;
    switch (language) {
    case ICA_LANGUAGE_ES:
        return " en ";
    case ICA_LANGUAGE_PT: /* most regions and countries take an article, of a gender that we lack */
        if (strcmp(place->name, "Porto") == 0 || strcmp(place->name, "Rio de Janeiro") == 0) {
            return " no ";
        }
        return is_town ? " em " : ", ";
    default:
        return !is_town && has_any(place->name, with_the) ? " in the " : " in ";
    }
}
