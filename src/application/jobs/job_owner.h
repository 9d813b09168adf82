/* SPDX-License-Identifier: Apache-2.0 */
/* Processes as owners of jobs. */
#ifndef ICA_APPLICATION_JOBS_JOB_OWNER_H
#define ICA_APPLICATION_JOBS_JOB_OWNER_H

#include <stdbool.h>

#include "ports/job_store.h"

/* The name of this process: "HOST/SCOPE PID START". SCOPE stands for boot and PID namespace. */
void ica_job_owner_name(char name[ICA_MAX_JOB_OWNER]);

/* Whether the process of that name ran in this scope and has ended. For other scopes, only lease
 * expiry can show that. */
bool ica_job_owner_is_gone(const char *name);

#endif
