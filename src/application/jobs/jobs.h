/* SPDX-License-Identifier: Apache-2.0 */
/* Asynchronous work on collections: a few threads run jobs, one per collection, and periodically
 * scan the collections' folders for new images. When there is no job, one of them runs the
 * background pass (background_work.c). */
#ifndef ICA_APPLICATION_JOBS_JOBS_H
#define ICA_APPLICATION_JOBS_JOBS_H

#include "application/collections/update/collection_update.h"
#include "ports/job_store.h"

#define ICA_MAX_WAITING_JOBS 10000
#define ICA_DEFAULT_LEASE_S  15

/* All borrowed. */
struct ica_jobs_config {
    struct ica_collections *collections;
    struct ica_job_store *store;
    unsigned interval_s; /* between folder scans; 0 = only on request */
    unsigned lease_s;    /* time without a heartbeat until others take over; 0 = the default */
    bool only_queues;    /* run no jobs: other processes do */
};

struct ica_jobs;

/* Start the worker, beginning with jobs that another process left unfinished. Fails with
 * ICA_ENOMEM. */
enum ica_status ica_jobs_open(struct ica_jobs **out, const struct ica_jobs_config *config,
                              struct ica_error *err) ICA_MUST_CHECK;

/* Queue an update of the collection. Thread-safe. Fails like the store's add. */
enum ica_status ica_jobs_request(struct ica_jobs *jobs, const char *collection,
                                 enum ica_update_kind kind, struct ica_job *out,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* Queue an update that no user asked for: of one collection, or of all if `collection` is NULL.
 * Those whose last job was given up are skipped, and a failure is logged. `jobs` may be NULL. */
void ica_jobs_request_routine(struct ica_jobs *jobs, const char *collection);

/* A job as it is at this moment. Thread-safe. ICA_ENOTFOUND. */
enum ica_status ica_jobs_find(struct ica_jobs *jobs, const char *id, struct ica_job *out,
                              struct ica_error *err) ICA_MUST_CHECK;

/* Visit jobs, newest first; only those of `collection` unless it is NULL. Thread-safe. */
enum ica_status ica_jobs_list(struct ica_jobs *jobs, const char *collection, ica_visit_job *visit,
                              void *context, struct ica_error *err) ICA_MUST_CHECK;

/* How the message of a job begins that has kept the images of missing files. */
#define ICA_MISSING_MESSAGE                                                                        \
    "Nearly all images (%zu) are missing from the folder: check that the disk is mounted. "        \
    "They stay in the collection until you update it with forget_missing."

/* The number in that message, which is all that a job stores of them; else 0. */
size_t ica_job_n_missing(const struct ica_job *job);

/* Thread-safe. Fails like the store's queue_length. */
enum ica_status ica_jobs_queue_length(struct ica_jobs *jobs, struct ica_queue_length *out,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* End a job soon; what it has done stays. Thread-safe. ICA_ENOTFOUND. */
enum ica_status ica_jobs_cancel(struct ica_jobs *jobs, const char *id,
                                struct ica_error *err) ICA_MUST_CHECK;

/* End the background work for good; all other calls still work. Accepts NULL. */
void ica_jobs_halt(struct ica_jobs *jobs);

/* Stop the threads. The current jobs resume after the next start. `jobs` may be NULL. */
void ica_jobs_close(struct ica_jobs *jobs);

/* Bring a collection up to date now, in this thread, for a user who waits. If another process does
 * so already, wait for it. Fails like the update. */
enum ica_status ica_jobs_run_now(const struct ica_jobs_config *config, const char *collection,
                                 enum ica_update_kind kind, const struct ica_monitor *monitor,
                                 struct ica_collection_summary *summary,
                                 struct ica_error *err) ICA_MUST_CHECK;

#endif
