/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the inputs that a sorted folder has already: the same bytes in a real file, or for
 * --link-to behind a link. */
#ifndef ICA_CLI_SORTING_SORTED_COPIES_H
#define ICA_CLI_SORTING_SORTED_COPIES_H

#include "cli/feed.h"
#include "cli/sorting/sorted_files.h"
#include "exports/folder_plan.h"

#define ICA_NO_COPY SIZE_MAX

/* Starts all zero. */
struct ica_sorted_copies {
    size_t *copies; /* per input that was found: an index into the sorted files, or ICA_NO_COPY */
    enum ica_presence *presences; /* per input */
    struct ica_related_gap *gaps; /* owned, with their texts */
    size_t n_gaps;
    size_t capacity;
    struct ica_scratch memory;
};

/* Compare the images that `feed` has found with the files of the sorted folder `path`. Fails with
 * ICA_EINVALID if that has links to images which are to be copied or moved, and with ICA_ECANCELLED
 * or ICA_ENOMEM. Clear `self` even on failure. */
enum ica_status ica_sorted_copies_find(struct ica_sorted_copies *self, const char *path,
                                       const struct ica_sorted_files *sorted,
                                       const struct ica_feed *feed, const struct ica_engine *engine,
                                       struct ica_error *err) ICA_MUST_CHECK;

void ica_sorted_copies_clear(struct ica_sorted_copies *self);

#endif
