/* SPDX-License-Identifier: Apache-2.0 */
/* Updates a collection: syncs its images with their files, then its groupings with its images.
 * After any interruption, the next update resumes the work. */
#ifndef ICA_APPLICATION_COLLECTIONS_UPDATE_COLLECTION_UPDATE_H
#define ICA_APPLICATION_COLLECTIONS_UPDATE_COLLECTION_UPDATE_H

#include "application/collections/collections.h"
#include "ports/job_store.h"

struct ica_collection_summary {
    size_t n_seen;                    /* images embedded */
    size_t n_moved;                   /* files renamed or moved */
    size_t n_failed;                  /* unreadable files */
    char failure[ICA_MAX_ERROR_TEXT]; /* the first unreadable file, and the reason */
    size_t n_gone;                    /* files that have disappeared */
    /* A message about the photos that were hidden for ICA_TRAIT_LIKE_HIDDEN; "" if there are none.
     */
    char like_hidden[ICA_MAX_ERROR_TEXT];
    /* Images kept although their files are gone: when nearly all are, a disk may be unmounted. */
    size_t n_missing;
    size_t n_private; /* photos that were hidden for ICA_TRAIT_PRIVATE */
    size_t n_outside; /* images and videos behind links that are not followed */
};

/* Run an update. The caller ensures that only one runs per collection. `monitor`, which may be
 * NULL, receives the stages "finding", "embedding", "clustering" and "describing". With `jobs` and
 * a `lease` bound to the calling thread, other processes can take over embedding batches; both may
 * be NULL. Fails with ICA_ENOTFOUND (the collection or its folder), ICA_ECANCELLED, ICA_EMODEL,
 * ICA_ENOMEM, or an error of the folder or the store. */
enum ica_status ica_collection_update(struct ica_collections *collections,
                                      struct ica_job_store *jobs, const struct ica_lease *lease,
                                      const char *id, enum ica_update_kind kind,
                                      const struct ica_monitor *monitor,
                                      struct ica_collection_summary *summary,
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
