/* SPDX-License-Identifier: Apache-2.0 */
/* Turns a run's progress into throttled events. The final event of a stage is never dropped. */
#ifndef ICA_HTTP_EVENTS_PROGRESS_H
#define ICA_HTTP_EVENTS_PROGRESS_H

#include <stddef.h>

#include "application/runs/cluster_images.h"
#include "base/buffer.h"

/* Room for the final event of every stage, plus one intermediate event. */
#define ICA_MAX_HTTP_PROGRESS_BYTES 2048

/* Begins as {.began_s = ...}. */
struct ica_http_progress {
    double began_s;    /* arrival time of the request */
    double written_s;  /* time of the last event */
    const char *stage; /* static; NULL before the first */
    double stage_began_s;
    size_t first; /* steps already done at the stage's first report */
    size_t done;
    size_t total;
};

/* Record a step and append the events due at `now_s` to `out`: the final event of a finished stage,
 * and one for this step if the previous event is old enough and the reader has emptied `out`. */
enum ica_status ica_http_progress_step(struct ica_http_progress *progress, double now_s,
                                       const char *stage, size_t done, size_t total,
                                       struct ica_run_counts counts,
                                       struct ica_buffer *out) ICA_MUST_CHECK;

/* Append the final event of the last stage. */
enum ica_status ica_http_progress_end(const struct ica_http_progress *progress, double now_s,
                                      struct ica_run_counts counts,
                                      struct ica_buffer *out) ICA_MUST_CHECK;

#endif
