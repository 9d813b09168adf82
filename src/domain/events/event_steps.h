/* SPDX-License-Identifier: Apache-2.0 */
/* The steps from a camera roll to its events. events.c runs them in this order. */
#ifndef ICA_DOMAIN_EVENTS_EVENT_STEPS_H
#define ICA_DOMAIN_EVENTS_EVENT_STEPS_H

#include "domain/clustering/partition.h"
#include "domain/events/home.h"
#include "domain/events/roll.h"
#include "domain/events/simhash_index.h"

/* ---- camera_clocks.c ---- */

/* Correcting cameras whose clock is wrong or was left on home time. The evidence is photos of the
 * same scenes from a camera that is trusted: one with GPS, or else the one that is used most. */

/* Move shots to their true time where several matches agree on it; `*n_moved` is how many.
 * ICA_ENOMEM. */
enum ica_status ica_roll_correct_clocks(struct ica_roll *roll, struct ica_simhash_index *simhash,
                                        size_t *n_moved, struct ica_error *err) ICA_MUST_CHECK;

/* ---- segmentation.c ---- */

/* Dividing a camera roll into trips, occasions and months of everyday snapshots. */

/* Give each dated shot its event. ICA_ENOMEM. */
enum ica_status ica_roll_segment(struct ica_roll *roll, const struct ica_homes *homes,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* ---- Events for photos of which only the year or the month is known (undated.c) ---- */

/* Such shots count as undated until this call. It dates them, and gives those without an event one
 * for each year or month. ICA_ENOMEM. */
enum ica_status ica_roll_place_partial(struct ica_roll *roll, struct ica_error *err) ICA_MUST_CHECK;

/* ---- Placing undated images by what they show (undated.c) ---- */

/* An undated shot that closely resembles a dated one, and none from another event, takes its time
 * and event. All dated shots have their events. ICA_ENOMEM. */
enum ica_status ica_roll_place_undated(struct ica_roll *roll, struct ica_simhash_index *simhash,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* ---- event_tree.c ---- */

/* The dendrogram of a camera roll: shots join into moments, moments into days, days into events,
 * and events into months and years. */

/* Fill `edges` and `stops` of `partition`, whose labels are events in chronological order. The
 * stops are the days and the moments. Noise rows join one another first and the rest last, and so
 * count as one group. ICA_ENOMEM. */
enum ica_status ica_event_tree_build(struct ica_partition *partition, const struct ica_roll *roll,
                                     struct ica_error *err) ICA_MUST_CHECK;

#endif
