/* SPDX-License-Identifier: Apache-2.0 */
/* Several processes embed the images of one job. Its owner publishes them as batches and works on
 * these too; the others help when they have no job of their own. */
#ifndef ICA_APPLICATION_JOBS_SHARED_BATCHES_H
#define ICA_APPLICATION_JOBS_SHARED_BATCHES_H

#include <stdatomic.h>

#include "application/collections/update/image_steps.h"
#include "ports/job_store.h"

/* For the owner of a job: return when all tasks of `work` are stored, by whichever process. The
 * intake's monitor and counts include the work of the others. Fails like ica_image_chunks_take().
 */
enum ica_status ica_shared_batches_run(struct ica_image_intake *intake, struct ica_job_store *store,
                                       const struct ica_lease *lease,
                                       const struct ica_image_work *work,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Pointers are borrowed. Belongs to one thread. */
struct ica_batch_worker {
    struct ica_collections *collections;
    struct ica_job_store *store;
    const char *owner;
    unsigned lease_ms;
    /* a job that this process cannot help with; initially "" */
    char failed_job[ICA_COLLECTION_ID_SIZE];
};

/* Run one batch of another process's job; false if there was none, or the store is unavailable.
 * After a failure, which is logged, or once `*stop` is true, the batch is handed back. */
bool ica_shared_batches_help(struct ica_batch_worker *worker, const atomic_bool *stop);

#endif
