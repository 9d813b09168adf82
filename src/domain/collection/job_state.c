/* SPDX-License-Identifier: Apache-2.0 */
/* The names of a job's states. */
#include "domain/collection/job_state.h"

const struct ica_choice ica_job_states[] = {
    {"waiting", ICA_JOB_WAITING}, {"running", ICA_JOB_RUNNING},     {"done", ICA_JOB_DONE},
    {"failed", ICA_JOB_FAILED},   {"cancelled", ICA_JOB_CANCELLED}, {0},
};
