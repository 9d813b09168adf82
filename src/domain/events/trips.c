/* SPDX-License-Identifier: Apache-2.0 */
/* Joins sessions (runs of shots without a long pause) into trips. A trip goes on until the
 * photographer is back home, or has taken no photo for longer than is plausible that far from home.
 * Where there are no positions, a spell of lively days is a trip. In a sparse library any run of
 * days is, even at home, since a place that is often visited can pass for a home there. */
#include "domain/events/sessions.h"

#include <math.h>
#include <stdlib.h>

#include "base/memory.h"

/* These limits are heuristics about travel, checked on simulated camera rolls
 * (bench/quality.md). */
#define SAME_SPOT_KM         1.0
#define NEARBY_KM            150.0 /* one may sleep at home in between */
#define FAR_KM               300.0 /* one does not go home and come back in a day */
#define OVERSEAS_KM          1500.0
#define SAME_REGION_KM       100.0
#define NEARBY_DAYS          2 /* longest step between days with photos, by distance from home */
#define ABROAD_DAYS          4
#define OVERSEAS_DAYS        7
#define MIN_TRIP_SHOTS       3
#define MAX_CELEBRATION_DAYS 3
/* camera alternations that imply two travellers; two may be one who switched cameras at a stop */
#define MIN_TURNS 3

/* For sparse libraries; chosen on the real ones of bench/quality.md. A gap of up to
 * MAX_PAUSE_DAYS is only a pause if it lies within ISOLATED_DAYS that have SILENT_DAYS without
 * photos on either side. */
#define MAX_PAUSE_DAYS 3
#define SILENT_DAYS    21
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
    bool is_at_home;                /* it has a session at home, as it can in a sparse library */
    bool is_back;           /* one of its cameras took a photo at home since the last session */
    size_t *trip_of_camera; /* per camera: 1 + `first` of its last trip */
};

static int64_t days_between(const struct ica_session *a, const struct ica_session *b)
{
    return ica_shot_day(b->first) - ica_shot_day(a->last);
}

static bool lasts_days(const struct trip *trip)
{
    const struct ica_session *items = trip->sessions->items;
    return ica_shot_day(items[trip->last].first) > ica_shot_day(items[trip->first].first);
}

/* Whether the session is more than everyday snapshots. */
static bool is_notable(const struct ica_session *session)
{
    return session->whereabouts == ICA_AWAY || session->is_sparse || session->is_busy ||
           session->is_in_spell;
}

static bool continues_by_place(const struct trip *trip, const struct ica_session *next)
{
    int64_t days = days_between(&trip->sessions->items[trip->last], next);
    double km = ica_position_distance_km(*trip->away->to, *next->from);
    double nearer_km = fmin(trip->away->home_km, next->home_km);
    if (!isfinite(nearer_km)) { /* no home is known, so the dates decide all else */
        return days <= NEARBY_DAYS && km < SAME_REGION_KM;
    }
    return !trip->is_back && days <= (nearer_km < NEARBY_KM     ? NEARBY_DAYS
                                      : nearer_km < OVERSEAS_KM ? ABROAD_DAYS
                                                                : OVERSEAS_DAYS);
}

/* Whether the trip and `next` lie within a short period between silent weeks. */
static bool is_isolated(const struct trip *trip, const struct ica_session *next)
{
    const struct ica_session *first = &trip->sessions->items[trip->first];
    const struct ica_session *end = trip->sessions->items + trip->sessions->n;
    if (trip->first > 0 && days_between(first - 1, first) < SILENT_DAYS) {
        return false;
    }
    for (; days_between(first, next) <= ISOLATED_DAYS; next++) {
        if (next + 1 == end || days_between(next, next + 1) >= SILENT_DAYS) {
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
                              (gap_days <= MAX_PAUSE_DAYS && is_isolated(trip, next)));
}

/* Used when the trip or `next` has no position. Only a spell shows that one is still away, or else
 * a busy day right after one far from home. */
static bool continues_by_pace(const struct trip *trip, const struct ica_session *next)
{
    const struct ica_session *last = &trip->sessions->items[trip->last];
    const struct ica_session *placed = trip->away ? trip->away : next;
    bool is_far = placed->whereabouts == ICA_AWAY && placed->home_km > NEARBY_KM;
    bool is_under_way = is_far || last->is_in_spell || next->is_in_spell;
    return !trip->is_back && is_under_way && is_notable(next) &&
           days_between(last, next) <= 1 + (next->is_in_spell || is_far);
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
static void split_travellers(const struct trip *trip)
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

/* A trip also takes in the sessions without a position between its own. */
static void close_trip(struct trip *trip)
{
    struct ica_session *items = trip->sessions->items;
    if (!trip->is_open) {
        return;
    }
    trip->is_open = false;
    bool may_be_snapshots = trip->is_at_home || !items[trip->first].is_sparse;
    if (may_be_snapshots && !lasts_days(trip) && trip->n_shots < MIN_TRIP_SHOTS) {
        for (size_t s = trip->first; s <= trip->last; s++) {
            items[s].event = ICA_NO_EVENT;
        }
        return;
    }
    for (size_t s = trip->first; s <= trip->last; s++) {
        bool is_free = items[s].event == ICA_NO_EVENT || items[s].event == s;
        if (items[s].whereabouts == ICA_WHEREVER && is_free) {
            items[s].event = trip->first;
        }
    }
    split_travellers(trip);
}

static void extend(struct trip *trip, size_t s)
{
    struct ica_session *session = &trip->sessions->items[s];
    session->event = trip->first;
    trip->last = s;
    trip->n_shots += session->n;
    trip->away = session->whereabouts == ICA_AWAY ? session : trip->away;
    trip->is_at_home |= session->whereabouts == ICA_AT_HOME;
    trip->is_back = false;
    for (size_t i = 0; i < session->n; i++) {
        if (session->shots[i]->capture->has_position || !session->from) {
            trip->trip_of_camera[session->shots[i]->camera] = trip->first + 1;
        }
    }
}

static void record_home_session(struct trip *trip, const struct ica_session *session)
{
    for (size_t i = 0; i < session->n; i++) {
        const struct ica_shot *shot = session->shots[i];
        trip->is_back |=
            shot->capture->has_position && trip->trip_of_camera[shot->camera] == trip->first + 1;
    }
}

/* A match in the morning and a party in the evening. */
static bool is_second_occasion(const struct trip *trip, const struct ica_session *next)
{
    const struct ica_session *last = &trip->sessions->items[trip->last];
    return last->whereabouts == ICA_AT_HOME && next->whereabouts == ICA_AT_HOME &&
           !lasts_days(trip) && days_between(last, next) == 0 &&
           ica_position_distance_km(*last->to, *next->from) >= SAME_SPOT_KM;
}

static bool continues(const struct trip *trip, const struct ica_session *next)
{
    if ((next->whereabouts == ICA_AWAY && trip->is_at_home) ||
        (next->whereabouts == ICA_AT_HOME && trip->away) || is_second_occasion(trip, next)) {
        return false;
    }
    if (next->whereabouts == ICA_AWAY && trip->away) {
        bool goes_on = continues_by_place(trip, next);
        if (goes_on || isfinite(next->home_km)) {
            return goes_on;
        }
    }
    return next->is_sparse ? continues_sparsely(trip, next) : continues_by_pace(trip, next);
}

/* Whether a session at home is left to join_at_home(). In a sparse library, only those of someone
 * who stays behind during a trip are. */
static bool is_left_at_home(struct trip *trip, const struct ica_session *session)
{
    if (session->is_sparse && !trip->away) {
        return false;
    }
    record_home_session(trip, session);
    return !session->is_sparse || continues_sparsely(trip, session);
}

static void visit(struct trip *trip, size_t s)
{
    const struct ica_session *session = &trip->sessions->items[s];
    if (session->whereabouts == ICA_AT_HOME && is_left_at_home(trip, session)) {
        return;
    }
    if (trip->is_open && continues(trip, session)) {
        extend(trip, s);
    } else if (is_notable(session)) {
        close_trip(trip);
        *trip = (struct trip){.sessions = trip->sessions,
                              .is_open = true,
                              .first = s,
                              .trip_of_camera = trip->trip_of_camera};
        extend(trip, s);
    }
}

/* Christmas Eve and Christmas Day: the same place, a day apart at most. */
static bool continues_celebration(const struct ica_sessions *sessions,
                                  const struct ica_session *last, const struct ica_session *next)
{
    const struct ica_session *first = &sessions->items[last->event];
    return days_between(last, next) <= 1 &&
           ica_shot_day(next->first) - ica_shot_day(first->first) < MAX_CELEBRATION_DAYS &&
           ica_position_distance_km(*last->to, *next->from) < SAME_SPOT_KM;
}

static void join_at_home(struct ica_sessions *sessions)
{
    const struct ica_session *last = NULL;
    for (size_t s = 0; s < sessions->n; s++) {
        struct ica_session *session = &sessions->items[s];
        if (session->whereabouts == ICA_AT_HOME && session->is_busy &&
            session->event == ICA_NO_EVENT) {
            session->event =
                last && continues_celebration(sessions, last, session) ? last->event : s;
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
