/* SPDX-License-Identifier: Apache-2.0 */
/* A library's rhythm: whether it has photos week after week, as a phone's roll does, or is sparse,
 * with silent weeks between its events. That can change over the years. */
#ifndef ICA_DOMAIN_EVENTS_RHYTHM_H
#define ICA_DOMAIN_EVENTS_RHYTHM_H

#include "base/error.h"
#include "domain/events/capture.h"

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
