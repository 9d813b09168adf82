/* SPDX-License-Identifier: Apache-2.0 */
/* Joins sessions (runs of shots without a long pause) into trips. A trip goes on until the
 * photographer is back home, or has taken no photo for longer than is plausible that far from home.
 * Where there are no positions, a run of busy days is a trip; in a sparse library, any run of days
 * is. */
#include "domain/events/sessions.h"

#include <math.h>
#include <stdlib.h>

#include "base/memory.h"

/* These limits are heuristics about travel, checked on simulated camera rolls
 * (bench/quality.md). */
#define NEARBY_KM      150.0 /* one may sleep at home in between */
#define FAR_KM         300.0 /* one does not go home and come back in a day */
#define OVERSEAS_KM    1500.0
#define SAME_REGION_KM 100.0
#define NEARBY_DAYS    2 /* longest step between days with photos, by distance from home */
#define ABROAD_DAYS    4
#define OVERSEAS_DAYS  7
#define LONG_DAYS_S    (8 * ICA_HOUR_S) /* total of two sessions: sightseeing, not a party */
#define ALIKE          0.7              /* this and RELATED are limits on ica_sessions_change() */
#define RELATED        0.8
#define MIN_TRIP_SHOTS 3
#define MAX_LOOK_AHEAD 16 /* sessions */
#define MAX_FEAST_DAYS 3
/* camera alternations that imply two travellers; two may be one who switched cameras at a stop */
#define MIN_TURNS 3

/* For sparse libraries; chosen on the real ones of bench/quality.md. */
/* a gap is only a pause if the silence around its event is this many times longer */
#define SILENCE_FACTOR 7
#define ISOLATED_DAYS  14
#define MISSED_SHOTS   4 /* a gap that would normally hold more shots ends the event */

/* The current trip, as indices of sessions. */
struct trip {
    struct ica_sessions *sessions;
    bool is_open;
    size_t first;
    size_t last;
    size_t n_shots;
    const struct ica_session *away; /* the last session known to be away from home, or NULL */
    bool saw_home;                  /* any camera took a photo at home since the last session */
    bool is_back;                   /* one of the trip's cameras did */
    size_t *trip_of_camera;         /* per camera: 1 + `first` of its last trip */
};

static int64_t days_between(const struct ica_session *a, const struct ica_session *b)
{
    return ica_shot_day(b->first) - ica_shot_day(a->last);
}

static int64_t duration_s(const struct ica_session *session)
{
    return session->last->utc_s - session->first->utc_s;
}

static bool lasts_days(const struct trip *trip)
{
    const struct ica_session *items = trip->sessions->items;
    return ica_shot_day(items[trip->last].first) > ica_shot_day(items[trip->first].first);
}

static bool continues_by_place(const struct trip *trip, const struct ica_session *next)
{
    int64_t days = days_between(&trip->sessions->items[trip->last], next);
    double km = ica_position_distance_km(*trip->away->to, *next->from);
    double nearer_km = fmin(trip->away->home_km, next->home_km);
    double farther_km = fmax(trip->away->home_km, next->home_km);
    /* The photos from home are then those of someone else with the same model of phone. */
    if (days <= 1 && km < SAME_REGION_KM && nearer_km > FAR_KM) {
        return true;
    }
    bool passes_home = km >= farther_km && days >= (farther_km < NEARBY_KM ? 1 : 3);
    if (trip->is_back || passes_home) {
        return false;
    }
    if (!isfinite(nearer_km)) { /* no home is known, so this place may be home */
        return days <= (km < SAME_REGION_KM ? NEARBY_DAYS : 1) * (lasts_days(trip) ? 2 : 1);
    }
    if (nearer_km > OVERSEAS_KM && !trip->saw_home) {
        return days <= OVERSEAS_DAYS;
    }
    return days <= (nearer_km < NEARBY_KM ? NEARBY_DAYS : ABROAD_DAYS);
}

/* Whether a third busy day follows soon: two may be a weekend of parties, three are a trip. */
static bool has_sequel(const struct ica_sessions *sessions, const struct ica_session *session)
{
    const struct ica_session *end = sessions->items + sessions->n;
    for (const struct ica_session *next = session + 1;
         next < end && next - session <= MAX_LOOK_AHEAD &&
         days_between(session, next) <= NEARBY_DAYS;
         next++) {
        if (next->whereabouts == ICA_AT_HOME) {
            return false;
        }
        if (next->is_busy && days_between(session, next) > 0) {
            return true;
        }
    }
    return false;
}

/* Whether the trip and `next` lie within a short period with `silent_days` without photos on either
 * side. */
static bool is_isolated(const struct trip *trip, const struct ica_session *next,
                        int64_t silent_days)
{
    const struct ica_session *first = &trip->sessions->items[trip->first];
    const struct ica_session *end = trip->sessions->items + trip->sessions->n;
    if (trip->first > 0 && days_between(first - 1, first) < silent_days) {
        return false;
    }
    for (; days_between(first, next) <= ISOLATED_DAYS; next++) {
        if (next + 1 == end || days_between(next, next + 1) >= silent_days) {
            return true;
        }
    }
    return false;
}

/* A day without photos ends an event, unless it has so few that gaps are no surprise, or the
 * silence around it is far longer. */
static bool continues_sparsely(const struct trip *trip, const struct ica_session *next)
{
    const struct ica_session *first = &trip->sessions->items[trip->first];
    const struct ica_session *last = &trip->sessions->items[trip->last];
    double gap_days = (double)(next->first->utc_s - last->last->utc_s) / ICA_DAY_S;
    int64_t n_days =
        ica_shot_day(last->last) - ica_shot_day(first->first) + 2; /* `next` adds one */
    double daily_shots = fmax(1, (double)(trip->n_shots + next->n) / (double)n_days);
    return !trip->is_back && (gap_days <= 1 || gap_days * daily_shots <= MISSED_SHOTS ||
                              (gap_days <= ABROAD_DAYS &&
                               is_isolated(trip, next, (int64_t)(SILENCE_FACTOR * gap_days))));
}

/* Used when the trip or `next` has no position. */
static bool continues_by_pace(const struct trip *trip, const struct ica_session *next)
{
    const struct ica_session *last = &trip->sessions->items[trip->last];
    const struct ica_session *placed = trip->away ? trip->away : next;
    int64_t days = days_between(last, next);
    bool is_far = placed->whereabouts == ICA_AWAY && placed->home_km > NEARBY_KM;
    bool is_under_way = is_far || lasts_days(trip);
    bool are_long = duration_s(last) + duration_s(next) >= LONG_DAYS_S;
    if (trip->is_back || days > (is_under_way ? ABROAD_DAYS : NEARBY_DAYS) ||
        (days == 0 && !is_under_way)) {
        return false;
    }
    if (!next->is_busy && next->whereabouts != ICA_AWAY) {
        return is_under_way && days <= NEARBY_DAYS &&
               ica_sessions_change(trip->sessions, last, next) <
                   (next->n >= MIN_TRIP_SHOTS ? RELATED : ALIKE);
    }
    /* Each day from one session to the next requires one more sign of a trip. */
    int evidence = is_under_way + are_long + has_sequel(trip->sessions, next);
    return evidence >= days || ica_sessions_change(trip->sessions, last, next) < ALIKE;
}

static bool has_camera(const struct ica_session *session, size_t camera)
{
    bool has = false;
    for (size_t i = 0; i < session->n && !has; i++) {
        has = session->shots[i]->camera == camera;
    }
    return has;
}

/* Two people who are away at the same time have a trip each, if their cameras take turns in places
 * that are far apart and never meet. */
static void part_travellers(const struct trip *trip)
{
    struct ica_session *items = trip->sessions->items;
    const size_t camera = items[trip->first].first->camera;
    const struct ica_session *last = NULL;
    size_t n_turns = 0;
    for (const struct ica_session *next = items + trip->first; next <= items + trip->last; next++) {
        if (next->event != trip->first || !next->from) {
            continue;
        }
        if (last && has_camera(last, camera) != has_camera(next, camera)) {
            if (ica_position_distance_km(*last->to, *next->from) < FAR_KM) {
                return;
            }
            n_turns++;
        }
        last = next;
    }
    for (size_t s = trip->first, second = 0; s <= trip->last && n_turns >= MIN_TURNS; s++) {
        if (items[s].event == trip->first && !has_camera(&items[s], camera)) {
            second = second ? second : s;
            items[s].event = second;
        }
    }
}

/* A trip also takes in the sessions without a position on its days. */
static void close_trip(struct trip *trip)
{
    struct ica_session *items = trip->sessions->items;
    if (!trip->is_open) {
        return;
    }
    trip->is_open = false;
    if (!items[trip->first].is_sparse && !lasts_days(trip) && trip->n_shots < MIN_TRIP_SHOTS) {
        for (size_t s = trip->first; s <= trip->last; s++) {
            items[s].event = ICA_NO_EVENT;
        }
        return;
    }
    size_t begin = trip->first;
    size_t end = trip->last + 1;
    while (lasts_days(trip) && begin > 0 &&
           days_between(&items[begin - 1], &items[trip->first]) == 0) {
        begin--;
    }
    while (lasts_days(trip) && end < trip->sessions->n &&
           days_between(&items[trip->last], &items[end]) == 0) {
        end++;
    }
    for (size_t s = begin; s < end; s++) {
        bool is_free = items[s].event == ICA_NO_EVENT || items[s].event == s;
        if (items[s].whereabouts == ICA_WHEREVER && is_free) {
            items[s].event = trip->first;
        }
    }
    part_travellers(trip);
}

static void extend(struct trip *trip, size_t s)
{
    struct ica_session *session = &trip->sessions->items[s];
    session->event = trip->first;
    trip->last = s;
    trip->n_shots += session->n;
    trip->away = session->whereabouts == ICA_AWAY ? session : trip->away;
    trip->saw_home = false;
    trip->is_back = false;
    for (size_t i = 0; i < session->n; i++) {
        if (session->shots[i]->capture->has_position || !session->from) {
            trip->trip_of_camera[session->shots[i]->camera] = trip->first + 1;
        }
    }
}

static void note_home(struct trip *trip, const struct ica_session *session)
{
    trip->saw_home = true;
    for (size_t i = 0; i < session->n; i++) {
        const struct ica_shot *shot = session->shots[i];
        trip->is_back |=
            shot->capture->has_position && trip->trip_of_camera[shot->camera] == trip->first + 1;
    }
}

static bool continues(const struct trip *trip, const struct ica_session *next)
{
    if (next->whereabouts == ICA_AWAY && trip->away) {
        return continues_by_place(trip, next);
    }
    return next->is_sparse ? continues_sparsely(trip, next) : continues_by_pace(trip, next);
}

static void visit(struct trip *trip, size_t s)
{
    const struct ica_session *session = &trip->sessions->items[s];
    bool is_away = session->whereabouts == ICA_AWAY;
    if (session->whereabouts == ICA_AT_HOME) {
        note_home(trip, session);
    } else if (trip->is_open && continues(trip, session)) {
        extend(trip, s);
    } else if (is_away || session->is_busy) {
        close_trip(trip);
        *trip = (struct trip){.sessions = trip->sessions,
                              .is_open = true,
                              .first = s,
                              .trip_of_camera = trip->trip_of_camera};
        extend(trip, s);
    }
}

/* Christmas Eve and Christmas Day: the same place or the same subjects, a day apart at most. */
static bool continues_feast(const struct ica_sessions *sessions, const struct ica_session *last,
                            const struct ica_session *next)
{
    const struct ica_session *first = &sessions->items[last->event];
    bool is_same_spot = ica_position_distance_km(*last->to, *next->from) < ICA_SAME_SPOT_KM;
    return days_between(last, next) <= 1 &&
           ica_shot_day(next->first) - ica_shot_day(first->first) < MAX_FEAST_DAYS &&
           ica_sessions_change(sessions, last, next) < (is_same_spot ? RELATED : ALIKE);
}

static void join_at_home(struct ica_sessions *sessions)
{
    const struct ica_session *last = NULL;
    for (size_t s = 0; s < sessions->n; s++) {
        struct ica_session *session = &sessions->items[s];
        if (session->whereabouts == ICA_AT_HOME && session->is_busy) {
            session->event = last && continues_feast(sessions, last, session) ? last->event : s;
            last = session;
        }
    }
}

enum ica_status ica_sessions_join(struct ica_sessions *sessions, struct ica_error *err)
{
    struct trip trip = {
        .sessions = sessions,
        .trip_of_camera = ica_array_new(sessions->roll->n_cameras, sizeof *trip.trip_of_camera),
    };
    if (!trip.trip_of_camera) {
        return ica_error_nomem(err, "the trips");
    }
    for (size_t s = 0; s < sessions->n; s++) {
        visit(&trip, s);
    }
    close_trip(&trip);
    join_at_home(sessions);
    free(trip.trip_of_camera);
    return ICA_OK;
}
