/* SPDX-License-Identifier: Apache-2.0 */
/* Splits photos (shots) into sessions: runs in one area without a long pause. Events are built from
 * sessions. */
#include "domain/events/sessions.h"

#include <math.h>
#include <stdlib.h>

#include "base/memory.h"

/* The pause that ends a session. Real albums cannot calibrate it, since they hold whole days. A
 * limit that adapted to pace and content did no better on the simulated camera rolls. */
#define MAX_PAUSE_S  (5 * ICA_HOUR_S) /* shorter than a night's sleep */
#define SAME_AREA_KM 50.0             /* a large city with its suburbs */

/* A session is busy if it has clearly more shots than the library's everyday ones. These values
 * were chosen on the simulated rolls. */
#define REPEAT_S      60  /* a shot this soon after the previous one is a repeat */
#define REPEAT_WEIGHT 0.4 /* weight of a repeat; other shots weigh 1 */
#define HABIT_DAYS    60  /* everyday sessions are taken from this many days on either side */
#define BUSY_FACTOR   3.0 /* threshold, as a multiple of an everyday session's weight */
#define MAX_BUSY      8.0 /* cap on that threshold, unless photos are a daily habit */
#define SPELL_DAYS    3   /* a lazy holiday shows within this many days on either side */
#define DAILY_DAYS    45  /* this many days with photos are a daily habit */

/* These only bound the work. */
#define MAX_OPEN        4  /* sessions that can be continued at a time */
#define HABIT_STEP_DAYS 15 /* the habit is estimated this often */

#define NONE SIZE_MAX

struct splitter {
    struct ica_sessions *out;
    struct ica_shot *const *shots;
    size_t *previous;      /* per shot: the one before it in its session, or NONE */
    size_t *latest;        /* per session: its last shot so far */
    size_t open[MAX_OPEN]; /* sessions, the most recent first */
    size_t n_open;
};

/* ---- Where sessions end ---------------------------------------------------------------------- */

static bool continues(const struct splitter *splitter, size_t s, size_t next)
{
    const struct ica_session *session = &splitter->out->items[s];
    const struct ica_shot *shot = splitter->shots[next];
    bool has_left = session->to && shot->capture->has_position &&
                    ica_position_distance_km(*session->to, shot->capture->position) > SAME_AREA_KM;
    return !has_left && shot->utc_s - session->last->utc_s <= MAX_PAUSE_S;
}

static size_t choose_session(const struct splitter *splitter, size_t next)
{
    for (size_t i = 0; i < splitter->n_open; i++) {
        if (continues(splitter, splitter->open[i], next)) {
            return splitter->open[i];
        }
    }
    return NONE;
}

static void mark_most_recent(struct splitter *splitter, size_t session)
{
    size_t place = 0;
    while (place < splitter->n_open && splitter->open[place] != session) {
        place++;
    }
    splitter->n_open += place == splitter->n_open && place < MAX_OPEN;
    for (place = ica_size_min(place, MAX_OPEN - 1); place > 0; place--) {
        splitter->open[place] = splitter->open[place - 1];
    }
    splitter->open[0] = session;
}

static void add_shot(struct splitter *splitter, size_t i)
{
    const struct ica_shot *shot = splitter->shots[i];
    size_t s = choose_session(splitter, i);
    if (s == NONE) {
        s = splitter->out->n++;
        splitter->out->items[s] = (struct ica_session){.first = shot, .event = ICA_NO_EVENT};
        splitter->latest[s] = NONE;
    }
    struct ica_session *session = &splitter->out->items[s];
    bool is_repeat = session->last && shot->utc_s - session->last->utc_s < REPEAT_S;
    session->weight += is_repeat ? REPEAT_WEIGHT : 1;
    session->last = shot;
    session->n++;
    if (shot->capture->has_position) {
        session->to = &shot->capture->position;
        session->from = session->from ? session->from : session->to;
    }
    splitter->previous[i] = splitter->latest[s];
    splitter->latest[s] = i;
    mark_most_recent(splitter, s);
}

/* ---- Classifying sessions -------------------------------------------------------------------- */

static void list_shots(const struct splitter *splitter, struct ica_shot **storage)
{
    for (size_t s = 0; s < splitter->out->n; s++) {
        struct ica_session *session = &splitter->out->items[s];
        size_t place = session->n;
        session->shots = storage;
        storage += session->n;
        for (size_t i = splitter->latest[s]; i != NONE; i = splitter->previous[i]) {
            session->shots[--place] = splitter->shots[i];
        }
    }
}

static void locate(struct ica_session *session, const struct ica_homes *homes)
{
    if (session->from && session->to) {
        int64_t day = ica_shot_day(session->first);
        session->home_km = fmax(ica_homes_distance_km(homes, day, *session->from),
                                ica_homes_distance_km(homes, day, *session->to));
        session->whereabouts = session->home_km > ICA_HOME_RADIUS_KM ? ICA_AWAY : ICA_AT_HOME;
    }
}

static int compare_weights(const void *a, const void *b)
{
    return (*(const double *)a > *(const double *)b) - (*(const double *)a < *(const double *)b);
}

/* For someone who rarely takes photos a few are an occasion. Only a daily habit raises the bar
 * without limit: a few weeks of heavy use are a holiday. */
static double busy_weight(const struct ica_session sessions[], size_t n, double weights[],
                          bool *is_daily)
{
    size_t n_weights = 0;
    size_t n_days = 0;
    int64_t day = INT64_MIN;
    for (size_t s = 0; s < n; s++) {
        if (sessions[s].whereabouts != ICA_AWAY) {
            weights[n_weights++] = sessions[s].weight;
            n_days += ica_shot_day(sessions[s].first) != day;
            day = ica_shot_day(sessions[s].first);
        }
    }
    *is_daily = n_days >= DAILY_DAYS;
    if (n_weights == 0) {
        return BUSY_FACTOR;
    }
    qsort(weights, n_weights, sizeof *weights, compare_weights);
    /* The lower tercile, since up to half of the sessions may be those of a trip without GPS. */
    double weight = BUSY_FACTOR * weights[n_weights / 3] + 1;
    return *is_daily ? weight : fmin(weight, MAX_BUSY);
}

/* Whether session `s` has no position and lies in a run of days with photos: a lazy holiday, on
 * which no single day stands out. A lone snapshot is no sign of one. */
static bool is_in_busy_spell(const struct ica_sessions *sessions, size_t s, double least)
{
    const struct ica_session *items = sessions->items;
    if (items[s].whereabouts != ICA_WHEREVER || items[s].weight <= 1 + REPEAT_WEIGHT) {
        return false;
    }
    int64_t day = ica_shot_day(items[s].first);
    size_t begin = s;
    while (begin > 0 && ica_shot_day(items[begin - 1].first) >= day - SPELL_DAYS) {
        begin--;
    }
    size_t n_days = 0;
    double weight = 0;
    for (size_t i = begin; i < sessions->n && ica_shot_day(items[i].first) <= day + SPELL_DAYS;
         i++) {
        if (items[i].whereabouts == ICA_AT_HOME) {
            return false;
        }
        n_days += i == begin || ica_shot_day(items[i].first) != ica_shot_day(items[i - 1].first);
        weight += items[i].weight;
    }
    return n_days > SPELL_DAYS && weight >= SPELL_DAYS * least;
}

static void mark_busy(struct ica_sessions *sessions, double weights[])
{
    struct ica_session *items = sessions->items;
    size_t begin = 0;
    size_t end = 0;
    for (size_t s = 0; s < sessions->n;) {
        int64_t day = ica_shot_day(items[s].first);
        while (ica_shot_day(items[begin].first) < day - HABIT_DAYS) {
            begin++;
        }
        while (end < sessions->n && ica_shot_day(items[end].first) <= day + HABIT_DAYS) {
            end++;
        }
        bool is_daily;
        double least = busy_weight(items + begin, end - begin, weights, &is_daily);
        for (; s < sessions->n && ica_shot_day(items[s].first) < day + HABIT_STEP_DAYS; s++) {
            items[s].is_sparse =
                ica_rhythm_is_sparse(&sessions->roll->rhythm, ica_shot_day(items[s].first));
            items[s].is_busy =
                items[s].weight >= least || (!is_daily && is_in_busy_spell(sessions, s, least));
        }
    }
}

enum ica_status ica_sessions_find(struct ica_sessions *out, const struct ica_roll *roll,
                                  struct ica_shot *const shots[], size_t n,
                                  const struct ica_homes *homes, struct ica_error *err)
{
    *out = (struct ica_sessions){.roll = roll};
    struct ica_scratch *memory = &out->memory;
    struct splitter splitter = {
        .out = out,
        .shots = shots,
        .previous = ica_scratch_array(memory, n, sizeof *splitter.previous),
        .latest = ica_scratch_array(memory, n, sizeof *splitter.latest),
    };
    struct ica_shot **listed = ica_scratch_array(memory, n, sizeof(struct ica_shot *));
    double *weights = ica_scratch_array(memory, n, sizeof *weights);
    out->items = ica_scratch_array(memory, n, sizeof *out->items);
    if (memory->failed) {
        return ica_error_nomem(err, "the events");
    }
    for (size_t i = 0; i < n; i++) {
        add_shot(&splitter, i);
    }
    list_shots(&splitter, listed);
    for (size_t s = 0; s < out->n; s++) {
        locate(&out->items[s], homes);
    }
    mark_busy(out, weights);
    return ICA_OK;
}

void ica_sessions_clear(struct ica_sessions *sessions)
{
    ica_scratch_clear(&sessions->memory);
    *sessions = (struct ica_sessions){0};
}
