/* SPDX-License-Identifier: Apache-2.0 */
/* The monotonic clock, and timed waits on condition variables that use it. */
#ifndef ICA_BASE_DEADLINE_H
#define ICA_BASE_DEADLINE_H

#include <pthread.h>
#include <time.h>

/* Seconds since an arbitrary origin. */
double ica_now_s(void);

/* Initialise a condition variable for deadlines from ica_deadline_after(). False if the system
 * lacks the resources. */
bool ica_condition_init(pthread_cond_t *condition);

/* The monotonic time `timeout_ms` from now. */
struct timespec ica_deadline_after(unsigned timeout_ms);

#endif
