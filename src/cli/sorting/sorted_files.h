/* SPDX-License-Identifier: Apache-2.0 */
/* What a sorted folder holds: its subfolders, examples of each, and which of the inputs. */
#ifndef ICA_CLI_SORTING_SORTED_FILES_H
#define ICA_CLI_SORTING_SORTED_FILES_H

#include "cli/settings.h"
#include "support/files/walk.h"

#define ICA_NOT_THERE (-2) /* the sorted folder has no copy of the input file */

/* Starts all zero. */
struct ica_sorted_files {
    /* All its files. Those that are no examples are marked as ignored. */
    struct ica_found_list found;
    int32_t *folder_of;   /* per file: an index into `folders`; ICA_NOISE if none can join it */
    const char **folders; /* their paths below the sorted folder */
    size_t n_folders;
    struct ica_scratch memory;
};

/* Read the folder `path`, without the inputs of `settings` that lie in it. Fails like ica_walk().
 * Clear `self` even on failure. */
enum ica_status ica_sorted_files_read(struct ica_sorted_files *self, const char *path,
                                      const struct ica_settings *settings,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* For each of the `inputs`, the `folder_of` a file with the same bytes, or ICA_NOT_THERE. Fails
 * with ICA_ECANCELLED or ICA_ENOMEM. */
enum ica_status ica_sorted_files_match(const struct ica_sorted_files *self,
                                       const struct ica_found_list *inputs, int32_t out[],
                                       struct ica_error *err) ICA_MUST_CHECK;

void ica_sorted_files_clear(struct ica_sorted_files *self);

#endif
