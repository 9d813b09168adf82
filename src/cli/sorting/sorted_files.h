/* SPDX-License-Identifier: Apache-2.0 */
/* What a sorted folder holds: its subfolders, examples of each, and its unclustered images. */
#ifndef ICA_CLI_SORTING_SORTED_FILES_H
#define ICA_CLI_SORTING_SORTED_FILES_H

#include "cli/settings.h"
#include "support/files/walk.h"

/* Instead of a folder that images can join. */
#define ICA_IN_AN_INPUT    (-2)
#define ICA_IN_UNCLUSTERED (-3)

/* Starts all zero. */
struct ica_sorted_files {
    /* All its files. Those that are neither examples nor recent unclustered images are marked as
     * ignored. */
    struct ica_found_list found;
    int32_t *folder_of;   /* per file: an index into `folders`, one of the above, or ICA_NOISE */
    const char **folders; /* their paths below the sorted folder; some may be empty */
    size_t n_folders;
    struct ica_scratch memory;
};

/* Read the folder `path`, without the inputs of `settings` that lie in it. Fails like ica_walk().
 * Clear `self` even on failure. */
enum ica_status ica_sorted_files_read(struct ica_sorted_files *self, const char *path,
                                      const struct ica_settings *settings,
                                      struct ica_error *err) ICA_MUST_CHECK;

void ica_sorted_files_clear(struct ica_sorted_files *self);

#endif
