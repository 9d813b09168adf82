/* SPDX-License-Identifier: Apache-2.0 */
/* Sessions: shots that were taken in one area without a long pause. Events are made of them. */
#ifndef ICA_DOMAIN_EVENTS_SESSIONS_H
#define ICA_DOMAIN_EVENTS_SESSIONS_H

#include "base/scratch.h"
#include "domain/events/home.h"
#include "domain/events/roll.h"

/* ---- sessions.c ---- */

/* Without a home, every position is away. */
enum ica_whereabouts { ICA_WHEREVER, ICA_AT_HOME, ICA_AWAY };

struct ica_session {
    struct ica_shot *const *shots; /* sorted by time */
    size_t n;                      /* > 0 */
    const struct ica_shot *first;
    const struct ica_shot *last;
    const struct ica_position *from; /* first position; NULL if none */
    const struct ica_position *to;   /* last position */
    enum ica_whereabouts whereabouts;
    double home_km;   /* distance from home to the farther of the two; infinity without a home */
    size_t n_minutes; /* minutes with a shot, so that a burst counts once */
    bool is_busy;     /* it has clearly more of them than this photographer's everyday sessions */
    bool is_in_spell; /* it has no position, but the days around it look like a trip */
    bool is_sparse;   /* the library has no everyday photos then, so any session is an event */
    size_t event;     /* ICA_NO_EVENT at first */
};

/* Starts all zero. */
struct ica_sessions {
    const struct ica_roll *roll;
    struct ica_session *items; /* sorted by their first shot */
    size_t n;
    struct ica_scratch memory;
};

/* Divide `n` dated shots of the roll, which are sorted by time and are borrowed. Fails with
 * ICA_ENOMEM; clear `out->memory` even then. */
enum ica_status ica_sessions_find(struct ica_sessions *out, const struct ica_roll *roll,
                                  struct ica_shot *const shots[], size_t n,
                                  const struct ica_homes *homes,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* ---- Joining sessions into events that may last for days (trips.c) ---- */

/* Give an event to each session that is part of a trip or an occasion: the index of one of the
 * event's sessions. The others are everyday snapshots and keep ICA_NO_EVENT. ICA_ENOMEM. */
enum ica_status ica_sessions_join(struct ica_sessions *sessions,
                                  struct ica_error *err) ICA_MUST_CHECK;

#endif
