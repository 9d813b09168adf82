/* SPDX-License-Identifier: Apache-2.0 */
/* Bringing a collection up to date: its images with their files, then its groupings with its
 * images. Whatever interrupts it, the next update goes on where this one was. */
#ifndef ICA_APPLICATION_COLLECTIONS_UPDATE_COLLECTION_UPDATE_H
#define ICA_APPLICATION_COLLECTIONS_UPDATE_COLLECTION_UPDATE_H

#include "application/collections/collections.h"
#include "ports/job_store.h"

struct ica_collection_summary {
    size_t n_seen;                    /* images that were looked at */
    size_t n_moved;                   /* whose files have another name now */
    size_t n_failed;                  /* that cannot be read */
    char failure[ICA_MAX_ERROR_TEXT]; /* the first of them, and why */
    size_t n_gone;                    /* whose files are not there any more */
    /* The same, but of nearly all: a disk may not be mounted, and they are kept. */
    size_t n_missing;
};

/* Do it; one at a time for a collection, which is up to the caller. `monitor`, which may be NULL,
 * hears of the stages "finding", "embedding", "clustering" and "describing". ICA_ENOTFOUND (the
 * collection or its folder), ICA_ECANCELLED, ICA_EMODEL, ICA_ENOMEM, and what folder and store fail
 * with.
 *
 * With `jobs` and a `lease`, which is bound to the calling thread, other processes can take over
 * batches of the embedding; both may be NULL. */
enum ica_status ica_collection_update(struct ica_collections *collections,
                                      struct ica_job_store *jobs, const struct ica_lease *lease,
                                      const char *id, bool forgets_missing,
                                      const struct ica_monitor *monitor,
                                      struct ica_collection_summary *summary,
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
