/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/events/undated.h"

#include "base/scratch.h"

#define MAX_DISTANCE 0.35    /* limit for a match, as a share of the typical distance */
#define MAX_RATIO    0.7     /* Lowe's ratio test against the best match in another event */
#define TOTAL_EFFORT 4000000 /* signatures that are compared for all undated images together */
#define MIN_EFFORT   256

struct search {
    const struct ica_roll *roll;
    const struct ica_lookalikes *lookalikes;
    size_t effort;
    bool *is_dated; /* per row */
    size_t *shot_of_row;
};

static const struct ica_shot *find_match(const struct search *search, size_t row)
{
    const struct ica_roll *roll = search->roll;
    struct ica_lookalike found[ICA_MAX_LOOKALIKES];
    size_t n =
        ica_lookalikes_find(search->lookalikes, row, search->is_dated, search->effort, found);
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

enum ica_status ica_roll_place_undated(struct ica_roll *roll, struct ica_lookalikes *lookalikes,
                                       struct ica_error *err)
{
    if (roll->n_dated == 0 || roll->n_dated == roll->n) {
        return ICA_OK;
    }
    struct ica_scratch scratch = {0};
    const struct search search = {
        .roll = roll,
        .lookalikes = lookalikes,
        .effort = MIN_EFFORT + TOTAL_EFFORT / (roll->n - roll->n_dated),
        .is_dated = ica_scratch_array(&scratch, roll->n, sizeof *search.is_dated),
        .shot_of_row = ica_scratch_array(&scratch, roll->n, sizeof *search.shot_of_row),
    };
    enum ica_status status = scratch.failed ? ica_error_nomem(err, "the undated images")
                                            : ica_lookalikes_prepare(lookalikes, err);
    if (!status) {
        place_shots(roll, &search);
    }
    ica_scratch_clear(&scratch);
    return status;
}
