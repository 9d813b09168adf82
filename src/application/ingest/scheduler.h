/* SPDX-License-Identifier: Apache-2.0 */
/* A background thread that repeats one task: at once, then after each pause or wake-up. */
#ifndef ICA_APPLICATION_INGEST_SCHEDULER_H
#define ICA_APPLICATION_INGEST_SCHEDULER_H

#include <stdatomic.h>

#include "base/error.h"

/* Returns the milliseconds until its next run. A long task should end early once `*stop` is true.
 */
typedef unsigned ica_scheduled_task(void *context, const atomic_bool *stop);

struct ica_scheduler;

/* `*out` is set before the task first runs. ICA_ENOMEM. */
enum ica_status ica_scheduler_start(struct ica_scheduler **out, ica_scheduled_task *task,
                                    void *context, struct ica_error *err) ICA_MUST_CHECK;

/* End the current pause, or skip the next one if the task is running. Thread-safe. Accepts NULL. */
void ica_scheduler_wake(struct ica_scheduler *self);

/* Wait for the task to return; it never runs again, but may still be woken. Accepts NULL. */
void ica_scheduler_halt(struct ica_scheduler *self);

/* Wait for the task to return, and free the scheduler. Accepts NULL. */
void ica_scheduler_stop(struct ica_scheduler *self);

#endif
