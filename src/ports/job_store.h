/* SPDX-License-Identifier: Apache-2.0 */
/* Port: job store, a persistent task queue. A job brings one collection up to date. A worker
 * leases it and renews the lease with heartbeats. If the lease expires, another worker takes the
 * job and resumes it. Thread-safe.
 *
 * A job's owner can publish its embedding work as batches, which any process can take. They are
 * internal, and disappear when the job stops running or is taken again. */
#ifndef ICA_PORTS_JOB_STORE_H
#define ICA_PORTS_JOB_STORE_H

#include <stddef.h>
#include <stdint.h>

#include "base/buffer.h"
#include "base/error.h"
#include "domain/collection/collection.h"
#include "domain/collection/job_state.h"
#include "domain/model.h"

#define ICA_MAX_JOB_OWNER 64
#define ICA_MAX_JOB_STAGE 16

/* Of two requests that share a job, the one that does more counts. */
enum ica_update_kind {
    ICA_UPDATE_USUAL,
    ICA_UPDATE_FORGETTING, /* drop images whose files are missing, even if nearly all are */
    /* Before an export: follow edited and moved files, but add no picture and drop none. A deleted
     * file only hands over to an identical copy. */
    ICA_UPDATE_KNOWN_ONLY,
};

struct ica_job {
    char id[ICA_COLLECTION_ID_SIZE];
    char collection[ICA_COLLECTION_ID_SIZE];
    enum ica_job_state state;
    char owner[ICA_MAX_JOB_OWNER]; /* current or last lease holder; "" if never taken */
    enum ica_update_kind kind;
    int64_t created_ms; /* since the epoch */
    int64_t changed_ms;
    char stage[ICA_MAX_JOB_STAGE]; /* domain/stages.h; "" before the first */
    size_t done;                   /* progress within the stage; `total` is 0 while unknown */
    size_t total;
    char message[ICA_MAX_ERROR_TEXT]; /* error message or notice */
    /* Set by take: how many owners in a row have vanished during the collection's jobs. One that
     * stored embeddings begins a new row. */
    unsigned n_deaths;
    bool is_given_up; /* for report: it has failed, and would fail again (see add_routine) */
};

/* The right to write for a job. Texts are borrowed. */
struct ica_lease {
    const char *job;
    const char *owner;
    int64_t batch; /* 0: the lease is on the job itself */
};

/* A batch that was taken. It ends with the write of its images: struct ica_batch_report. */
struct ica_job_batch {
    int64_t id; /* 0: there was none; never reused */
    char job[ICA_COLLECTION_ID_SIZE];
    char collection[ICA_COLLECTION_ID_SIZE];
    struct ica_buffer tasks; /* initialised and cleared by the caller */
};

struct ica_batch_request {
    const char *owner;
    unsigned lease_ms;
    const struct ica_model *model; /* only batches for this model */
    const char *job;               /* only this job's batches; NULL: any */
    const char *except_job;        /* may be NULL */
};

/* The batches of one job, summed up. */
struct ica_batch_totals {
    size_t n_done; /* tasks in finished batches */
    size_t n_embedded;
    size_t n_failed;
    char failure[ICA_MAX_ERROR_TEXT]; /* the first error message */
};

/* A batch to be published. */
struct ica_new_batch {
    size_t n_tasks;
    struct ica_buffer tasks; /* opaque to the store */
};

/* The unfinished work of the whole store. What has an expired lease counts as waiting. */
struct ica_queue_length {
    size_t waiting_jobs;
    size_t running_jobs;
    size_t waiting_batches;
    size_t running_batches;
};

struct ica_job_store;

typedef enum ica_status ica_visit_job(void *context, const struct ica_job *job,
                                      struct ica_error *err);

/* All fail like the collection store. */
struct ica_job_store_ops {
    /* Add a job for `collection`, or merge the request into the job that is already waiting. Fails
     * with ICA_EBUSY (`max_waiting` others wait), ICA_ENOTFOUND (no such collection). */
    enum ica_status (*add)(struct ica_job_store *self, const char *collection,
                           enum ica_update_kind kind, size_t max_waiting, struct ica_job *out,
                           struct ica_error *err);

    /* Add a job that no user asked for. Does nothing if the collection's last job was given up and
     * add has not been called since. Fails like add. */
    enum ica_status (*add_routine)(struct ica_job_store *self, const char *collection,
                                   size_t max_waiting, struct ica_error *err);

    /* Lease the longest-waiting job for `lease_ms`, skipping collections that are being worked on.
     * A requeued job goes to the back of the queue, so that it cannot block the others.
     * Restricted to `collection` if it is not NULL. `out->id` is "" if there is no job. Owners
     * whose names differ only in a final number are threads of one process, and leave each other's
     * jobs alone. */
    enum ica_status (*take)(struct ica_job_store *self, const char *owner, unsigned lease_ms,
                            const char *collection, struct ica_job *out, struct ica_error *err);

    /* Heartbeat: store the state, stage, progress and message of a job that `owner` holds, and
     * renew its lease for `lease_ms`. Sets `*lost` if the job was cancelled or has another
     * owner. */
    enum ica_status (*report)(struct ica_job_store *self, const char *owner, unsigned lease_ms,
                              const struct ica_job *job, bool *lost, struct ica_error *err);

    /* From now on, each write of the calling thread to any store of this database checks `lease`
     * in its transaction, and fails with ICA_ECANCELLED if the job is over, or the job or batch has
     * another owner. The lease is borrowed until the next call; NULL ends the checks. */
    void (*bind)(struct ica_job_store *self, const struct ica_lease *lease);

    /* Publish batches of a running job, all or none. */
    enum ica_status (*add_batches)(struct ica_job_store *self, const char *job,
                                   const struct ica_model *model,
                                   const struct ica_new_batch batches[], size_t n,
                                   struct ica_error *err);

    /* Take the oldest unfinished batch that has no valid lease. */
    enum ica_status (*take_batch)(struct ica_job_store *self,
                                  const struct ica_batch_request *request,
                                  struct ica_job_batch *out, struct ica_error *err);

    /* Keep the batch of `lease` for another `lease_ms`; 0 hands it back. `*lost` if it is finished,
     * gone or another owner's. */
    enum ica_status (*renew_batch)(struct ica_job_store *self, const struct ica_lease *lease,
                                   unsigned lease_ms, bool *lost, struct ica_error *err);

    enum ica_status (*sum_batches)(struct ica_job_store *self, const char *job,
                                   struct ica_batch_totals *out, struct ica_error *err);

    /* Take or renew the lock `name` for `lease_ms`, unless another owner's lease on it is valid.
     * `holder` gets the owner that has it afterwards. */
    enum ica_status (*lock)(struct ica_job_store *self, const char *name, const char *owner,
                            unsigned lease_ms, char holder[ICA_MAX_JOB_OWNER],
                            struct ica_error *err);

    /* Requeue the jobs and free the locks of an `owner` that has exited. */
    enum ica_status (*release)(struct ica_job_store *self, const char *owner,
                               struct ica_error *err);

    /* Does nothing if the job has ended. Fails with ICA_ENOTFOUND. */
    enum ica_status (*cancel)(struct ica_job_store *self, const char *id, struct ica_error *err);

    /* Visit jobs, newest first, filtered by `collection` and `id` unless these are NULL. */
    enum ica_status (*list)(struct ica_job_store *self, const char *collection, const char *id,
                            ica_visit_job *visit, void *context, struct ica_error *err);

    /* Never waits for a writer. ICA_EBUSY: the database cannot be reached. */
    enum ica_status (*queue_length)(struct ica_job_store *self, struct ica_queue_length *out,
                                    struct ica_error *err);

    /* Releases everything, `self` included. */
    void (*destroy)(struct ica_job_store *self);
};

struct ica_job_store {
    const struct ica_job_store_ops *ops;
};

static inline void ica_job_store_destroy(struct ica_job_store *self)
{
    if (self) {
        self->ops->destroy(self);
    }
}

#endif
