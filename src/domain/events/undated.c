/* SPDX-License-Identifier: Apache-2.0 */
/* Finds events for the photos (shots) that have no full date. The roll is the time-ordered list of
 * all shots. */
#include "domain/events/event_steps.h"

#include <stdlib.h>

#include "base/memory.h"
#include "base/scratch.h"

/* ---- Partial dates ---- */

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
                          last->capture->precision != shot->capture->precision ||
                          last->capture->n_later_years != shot->capture->n_later_years;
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

/* ---- Placing undated images by what they show ---- */

/* These thresholds were tuned on simulated camera rolls (bench/quality.md). */
#define MAX_DISTANCE 0.35    /* limit for a match, as a share of the typical distance */
#define MAX_RATIO    0.7     /* Lowe's ratio test against the best match in another event */
#define TOTAL_EFFORT 4000000 /* signatures that are compared for all undated images together */
#define MIN_EFFORT   256

struct search {
    const struct ica_roll *roll;
    const struct ica_simhash_index *simhash;
    size_t effort;
    bool *is_dated; /* per row */
    size_t *shot_of_row;
};

static const struct ica_shot *find_match(const struct search *search, size_t row)
{
    const struct ica_roll *roll = search->roll;
    struct ica_simhash_match found[ICA_MAX_SIMHASH_MATCHES];
    size_t n = ica_simhash_find(search->simhash, row, search->is_dated, search->effort, found);
    if (n == 0 || found[0].distance >= MAX_DISTANCE * roll->typical_distance) {
        return NULL;
    }
    const struct ica_shot *match = &roll->shots[search->shot_of_row[found[0].row]];
    for (size_t i = 1; i < n; i++) {
        if (roll->shots[search->shot_of_row[found[i].row]].event != match->event) {
            return found[0].distance < MAX_RATIO * found[i].distance ? match : NULL;
        }
    }
    return match;
}

static void place_shots(struct ica_roll *roll, const struct search *search)
{
    for (size_t i = 0; i < roll->n; i++) {
        search->is_dated[roll->shots[i].row] = roll->shots[i].is_dated;
        search->shot_of_row[roll->shots[i].row] = i;
    }
    for (size_t i = roll->n_dated; i < roll->n; i++) {
        struct ica_shot *shot = &roll->shots[i];
        const struct ica_shot *match =
            shot->event == ICA_NO_EVENT ? find_match(search, shot->row) : NULL;
        if (match) {
            shot->is_dated = true;
            shot->utc_s = match->utc_s;
            shot->local_s = match->local_s;
            shot->event = match->event;
        }
    }
    ica_roll_sort(roll);
}

enum ica_status ica_roll_place_undated(struct ica_roll *roll, struct ica_simhash_index *simhash,
                                       struct ica_error *err)
{
    if (roll->n_dated == 0 || roll->n_dated == roll->n) {
        return ICA_OK;
    }
    struct ica_scratch scratch = {0};
    const struct search search = {
        .roll = roll,
        .simhash = simhash,
        .effort = MIN_EFFORT + TOTAL_EFFORT / (roll->n - roll->n_dated),
        .is_dated = ica_scratch_array(&scratch, roll->n, sizeof *search.is_dated),
        .shot_of_row = ica_scratch_array(&scratch, roll->n, sizeof *search.shot_of_row),
    };
    enum ica_status status = scratch.failed ? ica_error_nomem(err, "the undated images")
                                            : ica_simhash_prepare(simhash, err);
    if (!status) {
        place_shots(roll, &search);
    }
    ica_scratch_clear(&scratch);
    return status;
}
