/* SPDX-License-Identifier: Apache-2.0 */
/* What differs between the files of a folder and those of a generation of its index. */
#ifndef ICA_APPLICATION_SEARCH_INDEX_CHANGES_H
#define ICA_APPLICATION_SEARCH_INDEX_CHANGES_H

#include <stdbool.h>
#include <stddef.h>

#include "application/folders/fact_files.h"
#include "ports/image_folder.h"
#include "ports/image_index.h"

/* What is out of date about a file that has not changed, and has a vector. */
struct ica_index_staleness {
    bool has_old_vector; /* computed with older preprocessing */
    bool has_old_facts;  /* its sidecars have changed */
    bool lacks_facts;    /* indexed by a version that stored no dates or positions */
};

static inline bool ica_index_is_stale(struct ica_index_staleness stale)
{
    return stale.has_old_vector || stale.has_old_facts || stale.lacks_facts;
}

/* Starts all zero. */
struct ica_index_changes {
    bool *is_kept; /* owned; per file of the folder: unchanged since it was indexed */
    struct ica_index_staleness *stale; /* owned; per file */
    struct ica_fact_files sidecars;
    size_t n_kept;
    char **gone; /* indexed paths that the folder no longer has; all owned */
    size_t n_gone;
    size_t capacity;
    size_t n_there; /* files of the index that the folder still has, changed ones too */
};

/* Fill the all-zero `out` for `files`, the listing of `folder`. Files that are too deep, excluded
 * or below an unreadable folder do not count as gone. To be cleared even on failure. Fails with
 * ICA_ENOMEM, or an error of the index. */
enum ica_status ica_index_changes_find(struct ica_index_changes *out, struct ica_image_index *index,
                                       int64_t generation, const struct ica_folder_files *files,
                                       const struct ica_image_folder *folder,
                                       struct ica_error *err) ICA_MUST_CHECK;

void ica_index_changes_clear(struct ica_index_changes *changes);

#endif
