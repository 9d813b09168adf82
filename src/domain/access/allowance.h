/* SPDX-License-Identifier: Apache-2.0 */
/* A rate limit such as "100 images a day". The whole quota may be used at once, and refills evenly
 * (GCRA, the generic cell rate algorithm). */
#ifndef ICA_DOMAIN_ACCESS_ALLOWANCE_H
#define ICA_DOMAIN_ACCESS_ALLOWANCE_H

#include <stdint.h>

/* All zero = unused. */
struct ica_allowance {
    double whole_s; /* when the quota will be full again */
};

/* Take one unit from a quota of `max` per `period_s`; unlimited if `max` is 0. Returns 0 on
 * success. Otherwise takes nothing and returns the seconds to wait. */
double ica_allowance_take(struct ica_allowance *allowance, uint64_t max, double period_s,
                          double now_s);

#endif
