/* SPDX-License-Identifier: Apache-2.0 */
/* Maintenance of uploads: garbage collection of their files, and recovery of images that a killed
 * process left unembedded. */
#ifndef ICA_APPLICATION_JOBS_MAINTENANCE_H
#define ICA_APPLICATION_JOBS_MAINTENANCE_H

#include <stdatomic.h>

#include "application/collections/collections.h"
#include "ports/job_store.h"

/* Space used in the blob store. */
struct ica_blob_usage {
    size_t n;
    uint64_t bytes;
};

/* Measure the files, and remove those that no image needs, unless they were uploaded or their
 * collection was removed after `until_s`; 0 removes none. Ends with ICA_ECANCELLED once `is_over`
 * is true; it may be NULL. Fails like both stores. */
enum ica_status ica_maintenance_sweep(struct ica_collections *collections, int64_t until_s,
                                      const atomic_bool *is_over, struct ica_blob_usage *usage,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Queue an update of each collection that has unprocessed uploads and no active job. Fails like
 * both stores. */
enum ica_status ica_maintenance_resume(struct ica_collections *collections,
                                       struct ica_job_store *jobs,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* ica_collections_remove(); on a nearly full disk the collection's uploads go at once instead of
 * with a later sweep. */
enum ica_status ica_maintenance_remove(struct ica_collections *collections, const char *id,
                                       struct ica_error *err) ICA_MUST_CHECK;

#endif
