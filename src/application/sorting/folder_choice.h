/* SPDX-License-Identifier: Apache-2.0 */
/* Use case: add new images to folders that are already sorted, and find those that need new ones.
 */
#ifndef ICA_APPLICATION_SORTING_FOLDER_CHOICE_H
#define ICA_APPLICATION_SORTING_FOLDER_CHOICE_H

#include "application/runs/run.h"

#define ICA_MAX_FOLDER_KINDS 3

/* The largest kinds in a folder that clearly holds several. Any other folder has none. */
struct ica_folder_kinds {
    size_t n;
    size_t clusters[ICA_MAX_FOLDER_KINDS];
    char names[ICA_MAX_FOLDER_KINDS][ICA_MAX_NAME];
};

struct ica_target_folders {
    size_t n;
    const bool *is_users;           /* per folder: a user has made or named it */
    struct ica_folder_kinds *kinds; /* per folder, all zero and to be filled; NULL if not wanted */
};

/* Finish a run that has both new images and examples from the target's folders, instead of
 * ica_run_finish(), and fail like it. `folders` has a number for each file: its folder if it is an
 * example, else ICA_NOISE. Each new image gets a folder, or `target->n` plus its cluster in
 * `*result` if it is of a new kind, or keeps ICA_NOISE. There may be no folders yet. The clusters
 * have descriptions only if they are categories or classes. Clear `*result` whatever is returned.
 */
enum ica_status ica_run_choose_folders(struct ica_run *run,
                                       const struct ica_grouping_options *options,
                                       int32_t folders[], const struct ica_target_folders *target,
                                       struct ica_result *result,
                                       struct ica_error *err) ICA_MUST_CHECK;

#endif
