/* SPDX-License-Identifier: Apache-2.0 */
/* The strategy `events`: groups by time, place and content (docs/events.md). */
#ifndef ICA_DOMAIN_EVENTS_EVENTS_H
#define ICA_DOMAIN_EVENTS_EVENTS_H

#include "base/error.h"
#include "base/parallel.h"
#include "domain/clustering/findings.h"
#include "domain/clustering/partition.h"
#include "domain/events/capture.h"
#include "domain/vectors/cosine_distance.h"

/* Row i of `rows` has captures[order[i]]. */
struct ica_events_input {
    const struct ica_capture *captures;
    const size_t *order;
    const struct ica_cosine_distance *rows;
    /* NULL, or known groups to use as the events: groups[order[i]] is below `n_groups`, or is
     * ICA_NOISE. */
    const int32_t *groups;
    size_t n_groups;
    /* -1 = one group, 0 = events, 0.25 = days, 0.5 = moments, 1 = each image alone */
    double granularity;
};

/* Fill the all-zero `*out` with a sequence of events and its dendrogram. Undated images that fit no
 * event are noise; an event may have a single image. O(n log n). Fails with ICA_ECANCELLED or
 * ICA_ENOMEM; clear `*out` even then. */
enum ica_status ica_events_run(const struct ica_events_input *input, struct ica_work work,
                               struct ica_partition *out, struct ica_findings *findings,
                               struct ica_error *err) ICA_MUST_CHECK;

#endif
