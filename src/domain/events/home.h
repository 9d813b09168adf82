/* SPDX-License-Identifier: Apache-2.0 */
/* The photographer's habits: where they live, and how regularly they take photos. */
#ifndef ICA_DOMAIN_EVENTS_HOME_H
#define ICA_DOMAIN_EVENTS_HOME_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "domain/events/capture.h"

/* ---- Homes ----
 * Where the photographer lives: a place that photos come from week after week. There can be several
 * homes, one after another or at once, and there is none in a set of holiday photos. */

#define ICA_HOME_RADIUS_KM 40.0 /* beyond it a photo is taken away from home */

struct ica_home {
    struct ica_position position;
    int64_t first_day; /* day numbers (calendar.h) of the first and last visit there */
    int64_t last_day;
    double weight; /* how many visits of its time are close to the position */
};

/* Starts all zero. */
struct ica_homes {
    size_t n;
    struct ica_home *items; /* owned */
};

/* Find the homes in `n` captures; their order does not matter. O(n log n). Fails with ICA_ENOMEM;
 * clear `*out` even then. */
enum ica_status ica_homes_find(struct ica_homes *out, const struct ica_capture captures[], size_t n,
                               struct ica_error *err) ICA_MUST_CHECK;

/* Kilometres from `position` to the nearest home of that day; infinity without a home. Between two
 * homes, and before or after all, the one that is closest in time counts. */
double ica_homes_distance_km(const struct ica_homes *homes, int64_t day,
                             struct ica_position position);

/* Accepts an all-zero struct. */
void ica_homes_clear(struct ica_homes *homes);

/* ---- Rhythm ----
 * A library's rhythm: whether it has photos week after week, as a phone's roll does, or is sparse,
 * with silent weeks between its events. That can change over the years. */

/* Starts all zero. */
struct ica_rhythm {
    int64_t first_week;
    int64_t n_weeks;
    size_t *counts; /* owned; counts[i] of the first i weeks have photos */
};

/* ICA_ENOMEM. */
enum ica_status ica_rhythm_find(struct ica_rhythm *out, const struct ica_capture captures[],
                                size_t n, struct ica_error *err) ICA_MUST_CHECK;

/* Whether the library lacks everyday photos around that day number. */
bool ica_rhythm_is_sparse(const struct ica_rhythm *rhythm, int64_t day);

void ica_rhythm_clear(struct ica_rhythm *rhythm);

#endif
