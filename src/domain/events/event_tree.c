/* SPDX-License-Identifier: Apache-2.0 */
/* Builds the dendrogram of events. The photos (shots) are chained by event, then by time. A link's
 * weight is the kind of boundary that it crosses, plus a fraction that orders the links of one
 * kind. */
#include "domain/events/event_steps.h"

#include <math.h>
#include <stdlib.h>

#include "base/memory.h"
#include "domain/clustering/index_sort.h"
#include "domain/events/calendar.h"

/* These thresholds are heuristics, not fitted to data. */
#define MOMENT_GAP_S (30 * ICA_MINUTE_S)
#define NIGHT_GAP_S  (3 * ICA_HOUR_S) /* a party that lasts until dawn is one day */
#define SECONDS_A_KM 600.0            /* moving on counts like a pause */

enum boundary { NOISE, SHOT, MOMENT, DAY, EVENT, MONTH, YEAR, ALL };

struct chain {
    const struct ica_roll *roll;
    const int32_t *labels;
};

static int compare_events(const void *context, size_t a, size_t b)
{
    const struct chain *chain = context;
    uint32_t left = (uint32_t)chain->labels[chain->roll->shots[a].row]; /* noise comes last */
    uint32_t right = (uint32_t)chain->labels[chain->roll->shots[b].row];
    return (left > right) - (left < right);
}

static double weight_of(enum boundary boundary, double gap_s)
{
    return (double)boundary + gap_s / (gap_s + ICA_DAY_S);
}

/* A pause counts half between photos that look the same, and more between unrelated ones. */
static double weigh_within(const struct ica_roll *roll, const struct ica_shot *a,
                           const struct ica_shot *b)
{
    if (!b->is_dated) {
        return weight_of(SHOT, 0);
    }
    double gap_s = (double)(b->utc_s - a->utc_s);
    if (ica_shot_day(a) != ica_shot_day(b) && gap_s >= NIGHT_GAP_S) {
        return weight_of(DAY, gap_s);
    }
    if (a->capture->has_position && b->capture->has_position) {
        gap_s += fmin(gap_s, SECONDS_A_KM * ica_position_distance_km(a->capture->position,
                                                                     b->capture->position));
    }
    double change =
        roll->typical_distance > 0
            ? ica_cosine_distance_pair(roll->rows, a->row, b->row) / roll->typical_distance
            : 0;
    gap_s = (gap_s + 1) * (0.5 + fmin(change, 1));
    return weight_of(gap_s >= MOMENT_GAP_S ? MOMENT : SHOT, gap_s);
}

/* The weight of the link between the events that begin with these shots. */
static double weigh_between(const struct ica_shot *a, const struct ica_shot *b)
{
    if (!b->is_dated) {
        return weight_of(ALL, 0);
    }
    struct ica_date from = ica_date_of_day(ica_shot_day(a));
    struct ica_date to = ica_date_of_day(ica_shot_day(b));
    enum boundary within_year = from.month != to.month ? MONTH : EVENT;
    return weight_of(from.year != to.year ? YEAR : within_year, (double)(b->utc_s - a->utc_s));
}

static void link_shots(struct ica_partition *partition, const struct ica_roll *roll,
                       const size_t chain[])
{
    const struct ica_shot *first = &roll->shots[chain[0]]; /* first shot of the current event */
    const struct ica_shot *last = first;                   /* the previous shot */
    for (size_t i = 1; i < roll->n; i++) {
        const struct ica_shot *shot = &roll->shots[chain[i]];
        struct ica_edge *edge = &partition->edges[i - 1];
        int32_t label = partition->labels[shot->row];
        *edge = (struct ica_edge){.a = last->row, .b = shot->row};
        if (label != partition->labels[first->row]) {
            edge->weight = label == ICA_NOISE ? weight_of(ALL, 1) : weigh_between(first, shot);
            first = shot;
        } else {
            edge->weight =
                label == ICA_NOISE ? weight_of(NOISE, 0) : weigh_within(roll, last, shot);
        }
        last = shot;
    }
}

enum ica_status ica_event_tree_build(struct ica_partition *partition, const struct ica_roll *roll,
                                     struct ica_error *err)
{
    const struct chain context = {roll, partition->labels};
    size_t *chain = ica_array_new(roll->n, sizeof *chain);
    partition->edges = ica_array_new(roll->n, sizeof *partition->edges);
    if (chain) {
        ica_index_fill(chain, roll->n);
    }
    if (!chain || !partition->edges || !ica_index_sort(chain, roll->n, compare_events, &context)) {
        free(chain);
        return ica_error_nomem(err, "the hierarchy of events");
    }
    link_shots(partition, roll, chain);
    free(chain);
    partition->stops[0] = partition->stops[1] = 1;
    for (size_t i = 0; i + 1 < roll->n; i++) {
        partition->stops[0] += partition->edges[i].weight >= (double)DAY;
        partition->stops[1] += partition->edges[i].weight >= (double)MOMENT;
    }
    return ica_edges_sort(partition->edges, roll->n - 1, err);
}
