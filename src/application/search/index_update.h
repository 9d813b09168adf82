/* SPDX-License-Identifier: Apache-2.0 */
/* Use case: bring the index of a folder up to date with its files.
 *
 * Files with the same size and modification time are kept, and new or changed ones are embedded.
 * Missing files are dropped, unless nearly all are missing: a disk may be unmounted. If the
 * folder is not indexed with this version of the model, a new generation (snapshot) is built
 * beside the current one and replaces it when complete. Progress is saved in batches, so a
 * cancelled or killed update resumes. */
#ifndef ICA_APPLICATION_SEARCH_INDEX_UPDATE_H
#define ICA_APPLICATION_SEARCH_INDEX_UPDATE_H

#include <stddef.h>

#include "application/folders/outside_facts.h"
#include "application/runs/cluster_images.h"
#include "domain/image/format.h"
#include "ports/image_folder.h"
#include "ports/image_index.h"

/* All borrowed. */
struct ica_index_update {
    struct ica_image_index *index;
    const struct ica_engine *engine; /* decoder, embedder, executor and clock are used */
    struct ica_image_folder *folder;
    struct ica_fact_readers readers;
    const struct ica_monitor *monitor; /* receives the stage "embedding"; may be NULL */
    /* Called for each unreadable file, except those already known to be; may be NULL. */
    void (*tell)(void *context, const char *path, const struct ica_error *reason);
    void *tell_context;
    bool forgets_missing; /* drop missing files even if nearly all are missing */
    bool verifies;        /* read all vectors, to find and replace damaged ones */
};

struct ica_index_summary {
    size_t n_kept;
    size_t n_embedded;
    size_t n_failed; /* files that this update could not read */
    size_t n_gone;
    size_t n_private;                 /* newly skipped for ICA_TRAIT_PRIVATE */
    size_t n_missing;                 /* missing files that stay in the index */
    size_t n_known;                   /* files in the index before the update */
    struct ica_format_counts skipped; /* new images and videos in unsupported formats */
    bool is_new;                      /* a generation of the model was begun or completed */
};

/* Run the update. An unreadable file does not affect the others, and after a permanent failure is
 * not retried until it changes. Entries lost from a damaged index are embedded again. Fails with
 * ICA_ECANCELLED, ICA_EMODEL (the model fails), ICA_ENOMEM, ICA_EDENIED (something has changed, and
 * the index is read only), ICA_ENOTFOUND (nearly everything is gone, and another version of the
 * model would begin with next to nothing), or an error of the folder or the index. */
enum ica_status ica_index_update_run(const struct ica_index_update *update,
                                     struct ica_index_summary *summary,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Set `err` to the message about the missing files of `folder`. Returns ICA_ENOTFOUND. */
enum ica_status ica_index_tell_missing(const struct ica_index_summary *summary, const char *folder,
                                       struct ica_error *err);

#endif
