/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/events/partial_dates.h"

#include <stdlib.h>

#include "base/memory.h"

/* A photo that was really taken at midnight looks like a placeholder, but its camera has others
 * from the same hour. */
static void join_neighbours(struct ica_roll *roll, bool is_backwards)
{
    const struct ica_shot *last = NULL;
    for (size_t i = 0; i < roll->n_dated; i++) {
        struct ica_shot *shot = &roll->shots[is_backwards ? roll->n_dated - 1 - i : i];
        if (!shot->capture->precision) {
            last = shot;
        } else if (shot->event == ICA_NO_EVENT && last && last->capture->camera &&
                   last->camera == shot->camera &&
                   llabs(last->capture->clock_s - shot->capture->clock_s) <= ICA_HOUR_S) {
            shot->event = last->event;
            shot->utc_s = last->utc_s;
            shot->local_s = last->local_s;
        }
    }
}

static int compare_clocks(const void *left, const void *right)
{
    const struct ica_shot *a = left;
    const struct ica_shot *b = right;
    int order = ica_capture_compare(a->capture, b->capture);
    return order ? order : (a->row > b->row) - (a->row < b->row);
}

static void add_events(struct ica_roll *roll, bool is_taken[])
{
    const struct ica_shot *last = NULL;
    size_t event = 0;
    for (struct ica_shot *shot = roll->shots; shot < roll->shots + roll->n_dated; shot++) {
        if (shot->capture->precision && shot->event == ICA_NO_EVENT) {
            bool is_new = !last || last->capture->clock_s != shot->capture->clock_s ||
                          last->capture->precision != shot->capture->precision;
            while (is_new && is_taken[event]) {
                event++;
            }
            is_taken[event] = true;
            shot->event = event;
            last = shot;
        }
    }
}

enum ica_status ica_roll_place_partial(struct ica_roll *roll, struct ica_error *err)
{
    bool has_partial = false;
    bool *is_taken = ica_array_new(roll->n, sizeof *is_taken);
    if (!is_taken) {
        return ica_error_nomem(err, "the events");
    }
    for (struct ica_shot *shot = roll->shots; shot < roll->shots + roll->n; shot++) {
        if (shot->capture->precision) {
            has_partial = shot->is_dated = true;
        }
        if (shot->event != ICA_NO_EVENT) {
            is_taken[shot->event] = true;
        }
    }
    if (has_partial) {
        ica_roll_sort(roll);
        qsort(roll->shots, roll->n_dated, sizeof *roll->shots, compare_clocks);
        join_neighbours(roll, false);
        join_neighbours(roll, true);
        add_events(roll, is_taken);
        ica_roll_sort(roll);
    }
    free(is_taken);
    return ICA_OK;
}
