/* SPDX-License-Identifier: Apache-2.0 */
/* Use case: add new images to folders that are already sorted, and find those that need new ones.
 */
#ifndef ICA_APPLICATION_SORTING_FOLDER_CHOICE_H
#define ICA_APPLICATION_SORTING_FOLDER_CHOICE_H

#include "application/runs/run.h"

struct ica_target_folders {
    size_t n;
    const bool *is_users; /* per folder: a user has made or named it */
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
