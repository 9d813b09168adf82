/* SPDX-License-Identifier: Apache-2.0 */
/* A camera roll: the images of all cameras and time zones on one time axis. */
#ifndef ICA_DOMAIN_EVENTS_ROLL_H
#define ICA_DOMAIN_EVENTS_ROLL_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "domain/events/calendar.h"
#include "domain/events/home.h"
#include "domain/vectors/cosine_distance.h"

struct ica_shot {
    const struct ica_capture *capture;
    size_t row;
    size_t camera;   /* below n_cameras; all unknown cameras count as one */
    bool is_dated;   /* false also if the date is that of a clock that was reset */
    int64_t utc_s;   /* an estimate unless the capture has an offset */
    int64_t local_s; /* noon for a date without a time */
    size_t event;    /* below the number of shots, or ICA_NO_EVENT */
};

/* Starts all zero. */
struct ica_roll {
    const struct ica_cosine_distance *rows; /* borrowed: the embeddings */
    struct ica_shot *shots;                 /* owned, one per row: by time, undated ones last */
    size_t n;
    size_t n_dated;
    size_t n_cameras;
    struct ica_rhythm rhythm; /* which weeks have photos; all zero until event detection */
    double typical_distance;  /* the median cosine distance between two images */
};

/* Row i of `rows` has captures[order[i]]. Both are borrowed until the roll is cleared. No shot has
 * an event yet. Fails with ICA_ENOMEM. */
enum ica_status ica_roll_init(struct ica_roll *roll, const struct ica_capture captures[],
                              const size_t order[], const struct ica_cosine_distance *rows,
                              struct ica_error *err) ICA_MUST_CHECK;

/* Restore the order and `n_dated` after times were changed. */
void ica_roll_sort(struct ica_roll *roll);

/* Whether the shot is dated by a camera's own clock, unlike a screenshot or a received picture. */
bool ica_shot_is_firsthand(const struct ica_shot *shot);

/* The shot's day number (calendar.h), where the small hours belong to the evening before. */
int64_t ica_shot_day(const struct ica_shot *shot);

/* Accepts an all-zero struct. */
void ica_roll_clear(struct ica_roll *roll);

#endif
