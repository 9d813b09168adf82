/* SPDX-License-Identifier: Apache-2.0 */
/* The state of a job that updates a collection. */
#ifndef ICA_DOMAIN_COLLECTION_JOB_STATE_H
#define ICA_DOMAIN_COLLECTION_JOB_STATE_H

#include "base/choice.h"

enum ica_job_state {
    ICA_JOB_UNSET,
    ICA_JOB_WAITING,
    ICA_JOB_RUNNING,
    ICA_JOB_DONE,
    ICA_JOB_FAILED,
    ICA_JOB_CANCELLED,
};

/* "waiting", "running", ... */
extern const struct ica_choice ica_job_states[];

#endif
