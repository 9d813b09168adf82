/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/events/rhythm.h"

#include <stdlib.h>

#include "base/memory.h"
#include "domain/events/calendar.h"

/* A year around the day, so that a journey of months is not taken for a habit. The share is between
 * that of the real libraries of albums and that of the simulated phones (bench/quality.md). */
#define REACH_WEEKS    26
#define EVERYDAY_SHARE 0.6
#define MIN_WEEKS      5

static bool find_week(const struct ica_capture *capture, int64_t *week)
{
    *week = ica_day_of_time(capture->clock_s) / 7;
    return capture->has_date && !capture->precision && !ica_capture_has_default_date(capture);
}

enum ica_status ica_rhythm_find(struct ica_rhythm *out, const struct ica_capture captures[],
                                size_t n, struct ica_error *err)
{
    int64_t first = INT64_MAX;
    int64_t last = INT64_MIN;
    int64_t week = 0;
    for (size_t i = 0; i < n; i++) {
        if (find_week(&captures[i], &week)) {
            first = week < first ? week : first;
            last = week > last ? week : last;
        }
    }
    *out =
        first <= last ? (struct ica_rhythm){first, last - first + 1, NULL} : (struct ica_rhythm){0};
    out->counts = ica_array_new((size_t)out->n_weeks + 1, sizeof *out->counts);
    if (!out->counts) {
        return ica_error_nomem(err, "the events");
    }
    for (size_t i = 0; i < n; i++) {
        if (find_week(&captures[i], &week)) {
            out->counts[week - first + 1] = 1;
        }
    }
    for (int64_t i = 0; i < out->n_weeks; i++) {
        out->counts[i + 1] += out->counts[i];
    }
    return ICA_OK;
}

static int64_t clamp(int64_t value, int64_t most)
{
    return value < 0 ? 0 : value > most ? most : value;
}

bool ica_rhythm_is_sparse(const struct ica_rhythm *rhythm, int64_t day)
{
    int64_t week = day / 7 - rhythm->first_week;
    int64_t begin = clamp(week - REACH_WEEKS, rhythm->n_weeks);
    int64_t end = clamp(week + REACH_WEEKS + 1, rhythm->n_weeks);
    size_t n = rhythm->counts[end] - rhythm->counts[begin];
    return n < MIN_WEEKS || (double)n < EVERYDAY_SHARE * (double)(end - begin);
}

void ica_rhythm_clear(struct ica_rhythm *rhythm)
{
    free(rhythm->counts);
    *rhythm = (struct ica_rhythm){0};
}
