/* SPDX-License-Identifier: Apache-2.0 */
/* The steps:
 *
 *   1. all images on one time axis                 roll.c
 *   2. wrong clocks are corrected                  camera_clocks.c
 *   3. where home is, and the rhythm               home.c
 *   4. trips, occasions, albums and snapshots      segmentation.c, sessions.c, trips.c
 *   5. undated images join by content              undated.c
 *   6. the tree, and the cut that was asked for    event_tree.c */
#include "domain/events/events.h"

#include <stdlib.h>

#include "base/memory.h"
#include "domain/clustering/cancellation.h"
#include "domain/clustering/hierarchy/dendrogram.h"
#include "domain/clustering/hierarchy/hierarchy.h"
#include "domain/clustering/rating.h"
#include "domain/events/event_steps.h"

#define DAYS_GRANULARITY    0.25
#define MOMENTS_GRANULARITY 0.5

static enum ica_status find_events(struct ica_roll *roll, const struct ica_events_input *input,
                                   struct ica_simhash_index *simhash, struct ica_work work,
                                   struct ica_error *err)
{
    struct ica_homes homes = {0};
    enum ica_status status = ica_homes_find(&homes, input->captures, roll->n, err);
    status = status ? status : ica_rhythm_find(&roll->rhythm, input->captures, roll->n, err);
    status = status ? status : ica_roll_segment(roll, &homes, err);
    status = status ? status : ica_clustering_look(work.monitor, roll->n, roll->n, err);
    ica_homes_clear(&homes);
    status = status ? status : ica_roll_place_partial(roll, err);
    return status ? status : ica_roll_place_undated(roll, simhash, err);
}

static void take_groups(struct ica_roll *roll, const struct ica_events_input *input)
{
    for (size_t i = 0; i < roll->n; i++) {
        int32_t group = input->groups[input->order[roll->shots[i].row]];
        roll->shots[i].event = group == ICA_NOISE ? ICA_NO_EVENT : (size_t)group;
    }
}

/* Number the shots' events, which are below `limit`, in the order in which they begin. */
static enum ica_status label_rows(struct ica_partition *out, const struct ica_roll *roll,
                                  size_t limit, struct ica_error *err)
{
    int32_t n_labels = 0;
    int32_t *ranks = ica_array_new(limit, sizeof *ranks); /* from 1 */
    if (!ranks) {
        return ica_error_nomem(err, "the events");
    }
    for (size_t i = 0; i < roll->n; i++) {
        const struct ica_shot *shot = &roll->shots[i];
        if (shot->event != ICA_NO_EVENT && ranks[shot->event] == 0) {
            ranks[shot->event] = ++n_labels;
        }
        out->labels[shot->row] = shot->event == ICA_NO_EVENT ? ICA_NOISE : ranks[shot->event] - 1;
    }
    free(ranks);
    return ica_partition_resize(out, (size_t)n_labels, err);
}

/* How many events a granularity stands for: geometric between the stops of the tree. */
static size_t count_wanted(const struct ica_partition *partition, double granularity)
{
    size_t n_noise = ica_partition_noise(partition);
    size_t n_days = partition->stops[0] - (n_noise > 0);
    size_t n_moments = partition->stops[1] - (n_noise > 0);
    if (granularity <= DAYS_GRANULARITY) {
        double step = granularity < 0 ? granularity : granularity / DAYS_GRANULARITY;
        return ica_granularity_clusters(step, partition->n_clusters, n_days);
    }
    if (granularity <= MOMENTS_GRANULARITY) {
        double step = (granularity - DAYS_GRANULARITY) / (MOMENTS_GRANULARITY - DAYS_GRANULARITY);
        return ica_granularity_clusters(step, n_days, n_moments);
    }
    double step = (granularity - MOMENTS_GRANULARITY) / (1 - MOMENTS_GRANULARITY);
    return ica_granularity_clusters(step, n_moments, partition->n - n_noise);
}

static enum ica_status cut_tree(struct ica_partition *out, struct ica_roll *roll, size_t n_events,
                                struct ica_error *err)
{
    size_t n_groups = n_events + (ica_partition_noise(out) > 0);
    size_t *groups = ica_array_new(roll->n, sizeof *groups);
    if (!groups) {
        return ica_error_nomem(err, "the events");
    }
    (void)ica_dendrogram_cut(out->edges, roll->n - n_groups, roll->n, groups);
    for (size_t i = 0; i < roll->n; i++) {
        struct ica_shot *shot = &roll->shots[i];
        shot->event = shot->event == ICA_NO_EVENT ? ICA_NO_EVENT : groups[shot->row];
    }
    free(groups);
    return label_rows(out, roll, n_groups, err);
}

static enum ica_status apply_granularity(struct ica_partition *out, struct ica_roll *roll,
                                         double granularity, struct ica_findings *findings,
                                         struct ica_error *err)
{
    size_t n_wanted = out->n_clusters > 0 ? count_wanted(out, granularity) : 0;
    if (n_wanted == out->n_clusters) {
        return ICA_OK;
    }
    findings->before.n_clusters = out->n_clusters;
    findings->after.n_clusters = n_wanted;
    return cut_tree(out, roll, n_wanted, err);
}

enum ica_status ica_events_run(const struct ica_events_input *input, struct ica_work work,
                               struct ica_partition *out, struct ica_findings *findings,
                               struct ica_error *err)
{
    struct ica_roll roll = {0};
    struct ica_simhash_index simhash = {.rows = input->rows};
    enum ica_status status = ica_partition_init(out, input->rows->base.n, err);
    out->is_sequence = true;
    status =
        status ? status : ica_roll_init(&roll, input->captures, input->order, input->rows, err);
    status = status ? status : ica_roll_correct_clocks(&roll, &simhash, &findings->n_retimed, err);
    if (!status && input->groups) {
        status = ica_roll_place_partial(&roll, err);
        take_groups(&roll, input);
    } else if (!status) {
        status = find_events(&roll, input, &simhash, work, err);
    }
    status =
        status ? status : label_rows(out, &roll, input->groups ? input->n_groups : roll.n, err);
    status = status ? status : ica_event_tree_build(out, &roll, err);
    if (!status) {
        findings->found = ica_partition_tally(out);
        status = apply_granularity(out, &roll, input->granularity, findings, err);
    }
    ica_simhash_clear(&simhash);
    ica_roll_clear(&roll);
    return status ? status : ica_rate(out, input->rows, work, err);
}
