/* SPDX-License-Identifier: Apache-2.0 */
/* The parts of the job runner (jobs.c): its identity, and the work that it does besides jobs. */
#ifndef ICA_APPLICATION_JOBS_RUNNER_PARTS_H
#define ICA_APPLICATION_JOBS_RUNNER_PARTS_H

#include <stdatomic.h>

#include "application/collections/collections.h"
#include "application/ingest/scheduler.h"
#include "ports/job_store.h"

/* ---- Processes as owners of jobs (job_owner.c) ---- */

/* The name of a thread of this process that runs jobs: "HOST/SCOPE PID START RUNNER". SCOPE stands
 * for boot and PID namespace. */
void ica_job_owner_name(char name[ICA_MAX_JOB_OWNER], unsigned runner);

/* Whether the process of that name ran in this scope and has ended. For other scopes, only lease
 * expiry can show that. */
bool ica_job_owner_is_gone(const char *name);

/* ---- Background embedding (background_work.c) ----
 * The work with the lowest priority: running analysers, and embedding the images of all collections
 * with the background model, one small batch of the embedding queue at a time. It is not a job, so
 * nobody who waits for a collection's jobs waits for it. */

/* Belongs to one thread. */
struct ica_background_pass {
    struct ica_collections *collections; /* borrowed */
    struct ica_job_store *jobs;          /* borrowed */
    unsigned lease_ms;
    struct ica_background_times {
        double resume_s;                          /* when the work resumes after a failure */
        double closed_s;                          /* when the closing step last ran */
    } embedding[2], analysers[ICA_MAX_ANALYSERS]; /* initially 0 */
    bool is_urgent;  /* a search waits for the batch that was embedded last */
    bool has_warned; /* a failure was logged since the last success */
};

enum ica_background_step {
    ICA_BACKGROUND_NOTHING, /* there is nothing to do now */
    ICA_BACKGROUND_YIELDED, /* other work has the processors */
    ICA_BACKGROUND_WORKED,
};

/* Embed one batch and queue a review if that is due, ending early once `*stop` is true. Failures
 * are logged and tried again later. */
enum ica_background_step ica_background_pass_step(struct ica_background_pass *pass,
                                                  const atomic_bool *stop);

/* ---- Indexer (background_work.c) ----
 * Keeps the vector index up to date. It has its own thread, because it mostly waits for the
 * database, for minutes at times, and jobs should not wait with it. */

struct ica_indexer {
    struct ica_collections *collections; /* borrowed */
    struct ica_scheduler *scheduler;     /* to be stopped by the owner; NULL: there is no index */
    bool has_warned;                     /* a failure was logged since the last success */
};

/* Fails with ICA_ENOMEM. */
enum ica_status ica_indexer_start(struct ica_indexer *indexer, struct ica_collections *collections,
                                  struct ica_error *err) ICA_MUST_CHECK;

#endif
