/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the bursts among photos. */
#ifndef ICA_DOMAIN_BURSTS_STACKING_H
#define ICA_DOMAIN_BURSTS_STACKING_H

#include "base/error.h"
#include "base/parallel.h"
#include "domain/bursts/burst.h"
#include "domain/bursts/frames.h"

#define ICA_MAX_BURST_PAUSE_S 10 /* between two shots */
#define ICA_MAX_BURST_SPAN_S  30 /* from the first shot to the last */

/* Fill `out` with the bursts, by camera and time. Free its files even after a failure. Sorts the
 * `n` frames; their order does not matter. Each is compared with a bounded number of its neighbours
 * in time: O(n log n). Fails with ICA_ECANCELLED or ICA_ENOMEM. */
enum ica_status ica_bursts_find(struct ica_bursts *out, struct ica_frame frames[], size_t n,
                                struct ica_work work, struct ica_error *err) ICA_MUST_CHECK;

#endif
