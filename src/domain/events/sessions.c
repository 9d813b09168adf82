/* SPDX-License-Identifier: Apache-2.0 */
/* Splits photos (shots) into sessions: runs in one area without a long pause. Events are built from
 * sessions. */
#include "domain/events/sessions.h"

#include <math.h>

#include "base/order.h"

/* The pause that ends a session. Real albums cannot calibrate it, since they hold whole days. A
 * limit that adapted to pace and content did no better on the simulated camera rolls. */
#define MAX_PAUSE_S  (5 * ICA_HOUR_S) /* shorter than a night's sleep */
#define SAME_AREA_KM 50.0             /* a large city with its suburbs */

/* These values were chosen on the simulated rolls. */
#define BUSY_FACTOR 3   /* a busy session has over this many times the minutes of an everyday one */
#define MAX_BUSY    8.0 /* the most minutes that it needs, unless photos are a daily habit */
#define DAILY_COUNT 45  /* this many everyday sessions show such a habit, if they are frequent */
#define DAILY_SHARE 0.6 /* share of them that follow the previous one within a day */
#define SPELL_DAYS  3   /* a trip without GPS shows within this many days on either side */

static bool continues(const struct ica_session *session, const struct ica_shot *shot)
{
    bool has_left = session->to && shot->capture->has_position &&
                    ica_position_distance_km(*session->to, shot->capture->position) > SAME_AREA_KM;
    return !has_left && shot->utc_s - session->last->utc_s <= MAX_PAUSE_S;
}

/* The session that begins with the first of `n` shots. */
static struct ica_session take_session(struct ica_shot *const shots[], size_t n,
                                       const struct ica_homes *homes)
{
    struct ica_session session = {
        .shots = shots, .first = *shots, .last = *shots, .n_minutes = 1, .event = ICA_NO_EVENT};
    for (; session.n < n && continues(&session, shots[session.n]); session.n++) {
        const struct ica_shot *shot = shots[session.n];
        session.n_minutes += shot->utc_s / ICA_MINUTE_S != session.last->utc_s / ICA_MINUTE_S;
        session.last = shot;
        if (shot->capture->has_position) {
            session.to = &shot->capture->position;
            session.from = session.from ? session.from : session.to;
        }
    }
    if (session.from) {
        int64_t day = ica_shot_day(session.first);
        session.home_km = fmax(ica_homes_distance_km(homes, day, *session.from),
                               ica_homes_distance_km(homes, day, *session.to));
        session.whereabouts = session.home_km > ICA_HOME_RADIUS_KM ? ICA_AWAY : ICA_AT_HOME;
    }
    return session;
}

/* The minutes with photos that make a session busy. For someone who rarely takes photos a few are
 * an occasion. Only a daily habit raises the bar without limit: a few weeks of heavy use are a
 * holiday. `minutes` is working memory. */
static double find_busy_minutes(const struct ica_sessions *sessions, double minutes[],
                                bool *is_daily)
{
    size_t n = 0;
    size_t n_daily = 0;
    for (const struct ica_session *at = sessions->items; at < sessions->items + sessions->n; at++) {
        if (at->whereabouts != ICA_AWAY && !at->is_sparse) {
            n_daily += n > 0 && ica_shot_day(at->first) - ica_shot_day(at[-1].first) <= 1;
            minutes[n++] = (double)at->n_minutes;
        }
    }
    /* The lower tercile, since up to half of the sessions may be those of a trip without GPS. */
    double least = n > 0 ? BUSY_FACTOR * ica_nth_least(minutes, n, n / 3) + 1 : BUSY_FACTOR;
    *is_daily = n >= DAILY_COUNT && (double)n_daily >= DAILY_SHARE * (double)n;
    return *is_daily ? least : fmin(least, MAX_BUSY);
}

/* Whether the session has no position and is on one of several lively days, with no photo from
 * home near them. Two may be a weekend of parties, and no day of a lazy holiday need be busy. */
static bool is_in_spell(const struct ica_sessions *sessions, const struct ica_session *session,
                        double lively)
{
    if (session->whereabouts != ICA_WHEREVER || (double)session->n_minutes < lively) {
        return false;
    }
    int64_t day = ica_shot_day(session->first);
    const struct ica_session *at = session;
    while (at > sessions->items && ica_shot_day(at[-1].first) >= day - SPELL_DAYS) {
        at--;
    }
    unsigned days = 0; /* one bit for each lively day */
    for (; at < sessions->items + sessions->n; at++) {
        int64_t offset = ica_shot_day(at->first) - day + SPELL_DAYS;
        if (offset > (int64_t)2 * SPELL_DAYS) {
            break;
        }
        if (at->whereabouts == ICA_AT_HOME) {
            return false;
        }
        if (offset >= 0 && (double)at->n_minutes >= lively) {
            days |= 1U << offset;
        }
    }
    return __builtin_popcount(days) >= SPELL_DAYS;
}

enum ica_status ica_sessions_find(struct ica_sessions *out, const struct ica_roll *roll,
                                  struct ica_shot *const shots[], size_t n,
                                  const struct ica_homes *homes, struct ica_error *err)
{
    *out = (struct ica_sessions){.roll = roll};
    double *minutes = ica_scratch_array(&out->memory, n, sizeof *minutes);
    out->items = ica_scratch_array(&out->memory, n, sizeof *out->items);
    if (out->memory.failed) {
        return ica_error_nomem(err, "the events");
    }
    for (size_t i = 0; i < n; i += out->items[out->n++].n) {
        out->items[out->n] = take_session(shots + i, n - i, homes);
        out->items[out->n].is_sparse = ica_rhythm_is_sparse(&roll->rhythm, ica_shot_day(shots[i]));
    }
    bool is_daily = false;
    double least = find_busy_minutes(out, minutes, &is_daily);
    for (struct ica_session *at = out->items; at < out->items + out->n; at++) {
        at->is_in_spell = is_in_spell(out, at, is_daily ? least : least / 2);
        at->is_busy = (double)at->n_minutes >= least;
    }
    return ICA_OK;
}
