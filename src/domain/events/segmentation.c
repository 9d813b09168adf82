/* SPDX-License-Identifier: Apache-2.0 */
/* Splits the roll, the time-ordered list of all photos (shots), into events. A session is a run of
 * shots in one area without a long pause.
 *
 * Only a camera's own (firsthand) shots decide where events begin and end. Screenshots and received
 * pictures then join the event that they fall into, or make one of their own if there are many.
 * Albums overrule all that. An event is known by the index of one of its shots. */
#include "domain/events/event_steps.h"

#include <stdlib.h>

#include "base/memory.h"
#include "domain/events/albums.h"
#include "domain/events/calendar.h"
#include "domain/events/sessions.h"

/* These limits are heuristics, checked on simulated camera rolls (bench/quality.md). */
#define MARGIN_S            (30 * ICA_MINUTE_S) /* a screenshot this close to an event joins it */
#define MIN_RECEIVED_SHOTS  8 /* received pictures needed to form their own event */
#define MAX_MONTH_SNAPSHOTS 31
#define WEEK_DAYS           7
#define MONTH_WEEKS         4 /* the last one takes the remaining days */

static size_t index_of(const struct ica_roll *roll, const struct ica_shot *shot)
{
    return (size_t)(shot - roll->shots);
}

/* Find the events among the firsthand shots, or among the others that have none yet. */
static enum ica_status find_events(struct ica_roll *roll, bool firsthand,
                                   const struct ica_homes *homes, struct ica_shot *shots[],
                                   struct ica_error *err)
{
    struct ica_sessions sessions = {0};
    size_t n = 0;
    for (size_t i = 0; i < roll->n_dated; i++) {
        struct ica_shot *shot = &roll->shots[i];
        if (shot->event == ICA_NO_EVENT && ica_shot_is_firsthand(shot) == firsthand) {
            shots[n++] = shot;
        }
    }
    enum ica_status status = ica_sessions_find(&sessions, roll, shots, n, homes, err);
    for (size_t s = 0; s < sessions.n && !firsthand; s++) {
        sessions.items[s].is_busy &= sessions.items[s].n >= MIN_RECEIVED_SHOTS;
        sessions.items[s].is_in_spell &= sessions.items[s].n >= MIN_RECEIVED_SHOTS;
    }
    status = status ? status : ica_sessions_join(&sessions, err);
    for (size_t s = 0; s < sessions.n && !status; s++) {
        const struct ica_session *session = &sessions.items[s];
        for (size_t i = 0; i < session->n && session->event != ICA_NO_EVENT; i++) {
            session->shots[i]->event = index_of(roll, sessions.items[session->event].first);
        }
    }
    ica_scratch_clear(&sessions.memory);
    return status;
}

static bool is_close(const struct ica_shot *shot, const struct ica_shot *other)
{
    return other && (shot->capture->has_time ? llabs(shot->utc_s - other->utc_s) <= MARGIN_S
                                             : ica_shot_day(shot) == ica_shot_day(other));
}

static void attach_secondhand(struct ica_roll *roll)
{
    const struct ica_shot *before = NULL;
    size_t next = 0;
    for (size_t i = 0; i < roll->n_dated; i++) {
        struct ica_shot *shot = &roll->shots[i];
        while (next < roll->n_dated && (next <= i || roll->shots[next].event == ICA_NO_EVENT)) {
            next++;
        }
        const struct ica_shot *after = next < roll->n_dated ? &roll->shots[next] : NULL;
        if (ica_shot_is_firsthand(shot)) {
            before = shot->event == ICA_NO_EVENT ? before : shot;
        } else if (is_close(shot, before) || (before && after && before->event == after->event)) {
            shot->event = before->event;
        } else if (is_close(shot, after)) {
            shot->event = after->event;
        }
    }
}

/* A loose photo follows an album's photo if the dates have put them into one event, or if it is
 * from the same moment. Google Takeout has a loose copy of every photo in an album. */
static const struct ica_shot *find_album_neighbour(const struct ica_shot *shot,
                                                   const struct ica_shot *before,
                                                   const struct ica_shot *after)
{
    bool is_in_event = shot->event != ICA_NO_EVENT;
    before = before && (is_in_event ? before->event == shot->event : is_close(shot, before))
                 ? before
                 : NULL;
    after =
        after && (is_in_event ? after->event == shot->event : is_close(shot, after)) ? after : NULL;
    return !after || (before && shot->utc_s - before->utc_s < after->utc_s - shot->utc_s) ? before
                                                                                          : after;
}

/* Make each album an event. `firsts` is working memory, with an entry per shot. */
static void gather_albums(struct ica_roll *roll, struct ica_shot *firsts[])
{
    struct ica_shot *shots = roll->shots;
    for (size_t i = roll->n; i-- > 0;) {
        if (shots[i].capture->album) {
            firsts[shots[i].capture->album->index] = &shots[i];
        }
    }
    const struct ica_shot *before = NULL;
    for (size_t i = 0, next = 0; i < roll->n_dated; i++) {
        while (next < roll->n_dated && (next < i || !shots[next].capture->album)) {
            next++;
        }
        const struct ica_shot *neighbour =
            find_album_neighbour(&shots[i], before, next < roll->n_dated ? &shots[next] : NULL);
        if (next == i) {
            before = &shots[i];
        } else if (neighbour) {
            shots[i].event = index_of(roll, firsts[neighbour->capture->album->index]);
        }
    }
    for (size_t i = 0; i < roll->n; i++) {
        if (shots[i].capture->album) {
            shots[i].event = index_of(roll, firsts[shots[i].capture->album->index]);
        }
    }
}

static int64_t month_of(const struct ica_shot *shot)
{
    struct ica_date date = ica_date_of_day(ica_day_of_time(shot->local_s));
    return (int64_t)date.year * 12 + date.month;
}

static int compare_local_times(const void *left, const void *right)
{
    const struct ica_shot *a = *(struct ica_shot *const *)left;
    const struct ica_shot *b = *(struct ica_shot *const *)right;
    return a->local_s != b->local_s ? (a->local_s < b->local_s ? -1 : 1) : (a > b) - (a < b);
}

static void pool_month(const struct ica_roll *roll, struct ica_shot *const shots[], size_t n)
{
    size_t events[MONTH_WEEKS] = {ICA_NO_EVENT, ICA_NO_EVENT, ICA_NO_EVENT, ICA_NO_EVENT};
    for (size_t i = 0; i < n; i++) {
        size_t day = (size_t)ica_date_of_day(ica_day_of_time(shots[i]->local_s)).day - 1;
        size_t *event =
            &events[n > MAX_MONTH_SNAPSHOTS ? ica_size_min(day / WEEK_DAYS, MONTH_WEEKS - 1) : 0];
        *event = *event == ICA_NO_EVENT ? index_of(roll, shots[i]) : *event;
        shots[i]->event = *event;
    }
}

/* What is left is everyday life: a group for each month, or each week of a month with many. */
static void pool_snapshots(struct ica_roll *roll, struct ica_shot *shots[])
{
    size_t n = 0;
    for (size_t i = 0; i < roll->n_dated; i++) {
        if (roll->shots[i].event == ICA_NO_EVENT) {
            shots[n++] = &roll->shots[i];
        }
    }
    qsort(shots, n, sizeof(struct ica_shot *), compare_local_times);
    for (size_t begin = 0, end = 1; begin < n; end++) {
        if (end == n || month_of(shots[end]) != month_of(shots[begin])) {
            pool_month(roll, shots + begin, end - begin);
            begin = end;
        }
    }
}

enum ica_status ica_roll_segment(struct ica_roll *roll, const struct ica_homes *homes,
                                 struct ica_error *err)
{
    struct ica_shot **shots = ica_array_new(roll->n, sizeof(struct ica_shot *));
    if (!shots) {
        return ica_error_nomem(err, "the events");
    }
    enum ica_status status = find_events(roll, true, homes, shots, err);
    if (!status) {
        attach_secondhand(roll);
        status = find_events(roll, false, homes, shots, err);
    }
    if (!status) {
        gather_albums(roll, shots);
        pool_snapshots(roll, shots);
    }
    free(shots);
    return status;
}
