/* SPDX-License-Identifier: Apache-2.0 */
/* The folders that `search` and `index update` are given. */
#ifndef ICA_CLI_SEARCH_INDEX_FOLDERS_H
#define ICA_CLI_SEARCH_INDEX_FOLDERS_H

#include "application/folders/outside_facts.h"
#include "application/runs/cluster_images.h"
#include "cli/program.h"
#include "cli/settings.h"
#include "ports/image_folder.h"
#include "ports/image_index.h"

/* Starts all zero. */
struct ica_index_folders {
    struct ica_image_folder **items; /* owned */
    size_t n;
    struct ica_fact_readers readers;
};

/* Open the folders at `paths`, ignoring repeats. Fails if one cannot be opened. Clear `folders`
 * even on failure. */
enum ica_status ica_index_folders_open(struct ica_index_folders *folders,
                                       struct ica_program *program,
                                       const struct ica_settings *settings, char *const paths[],
                                       size_t n_paths, struct ica_error *err) ICA_MUST_CHECK;

/* Bring the index of each up to date, with a progress line and, at the end, warnings of what could
 * not be read or is missing. With `verifies`, all vectors are read to find damaged ones. Fails like
 * an update. */
enum ica_status ica_index_folders_update(struct ica_index_folders *folders,
                                         const struct ica_settings *settings, bool verifies,
                                         struct ica_image_index *index,
                                         const struct ica_engine *engine,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* Free everything and return to all zero. */
void ica_index_folders_clear(struct ica_index_folders *folders);

#endif
