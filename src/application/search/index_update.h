/* SPDX-License-Identifier: Apache-2.0 */
/* Use case: bring the index of a folder up to date with its files.
 *
 * What has kept its size and its time of change is kept; what is new or changed is embedded; what
 * is gone is forgotten, unless it is nearly everything: a disk may not be mounted. Where the index
 * has the folder with another version of the model, or not at all, a next generation is filled
 * beside what is there and becomes the current one when it is complete. What is done is written now
 * and then: an update that was cancelled or killed goes on where it was. */
#ifndef ICA_APPLICATION_SEARCH_INDEX_UPDATE_H
#define ICA_APPLICATION_SEARCH_INDEX_UPDATE_H

#include <stdbool.h>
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
    const struct ica_monitor *monitor; /* hears of the stage "embedding"; may be NULL */
    /* Told of each file that cannot be read, but of those that were known before; may be NULL. */
    void (*tell)(void *context, const char *path, const struct ica_error *reason);
    void *tell_context;
    bool forgets_missing; /* also when nearly everything is gone */
    bool is_from_cli;     /* messages then name the flag instead of the API's field */
    bool verifies;        /* read all vectors, to find and replace damaged ones */
    bool is_background;   /* other work goes first */
    size_t batch_files;   /* written together, at most ICA_BATCH_FILES; 0: that many */
    /* Asked whenever a batch has room: true if it put into `path` a file to embed first. May be
     * NULL. */
    bool (*next_urgent)(void *context, char path[ICA_MAX_INDEX_PATH]);
    void *urgent_context;
};

struct ica_index_summary {
    size_t n_kept;
    size_t n_embedded;
    size_t n_failed; /* that could not be read now */
    size_t n_gone;
    size_t n_missing;                 /* gone too, but kept */
    size_t n_known;                   /* before */
    struct ica_format_counts skipped; /* pictures and films of other formats that are new */
    bool is_new;                      /* a generation of the model was begun or completed */
};

/* Do it. A file that cannot be read disturbs no other; the index remembers it until it changes, if
 * trying again would be in vain. What was lost of a damaged index is embedded again.
 * ICA_ECANCELLED, ICA_EMODEL (the model fails), ICA_ENOMEM, ICA_EDENIED (something has changed, and
 * the index is read only), ICA_ENOTFOUND (nearly everything is gone, and another version of the
 * model would begin with next to nothing), and what the folder and the index fail with. */
enum ica_status ica_index_update_run(const struct ica_index_update *update,
                                     struct ica_index_summary *summary,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* The sentence about files of `folder` that are missing. Returns ICA_ENOTFOUND. */
enum ica_status ica_index_tell_missing(const struct ica_index_update *update,
                                       const struct ica_index_summary *summary, const char *folder,
                                       struct ica_error *err);

#endif
