/* SPDX-License-Identifier: Apache-2.0 */
/* Sorting the images into folders, one per group: `--copy-to` and `--link-to`.
 *
 * Each image comes with what belongs to it (exports/companions.h), under names that every system
 * takes. Nothing that exists is ever overwritten, and no file has its name before it is complete.
 * Until all are there a file in the folder says so, and the same command goes on with what is
 * missing. */
#ifndef ICA_CLI_FOLDERS_H
#define ICA_CLI_FOLDERS_H

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"
#include "cli/progress.h"
#include "cli/settings.h"
#include "exports/folder_plan.h"

/* Where the images go. */
struct ica_folders {
    const char *path;
    bool link;                     /* absolute symbolic links instead of copies */
    bool quiet;                    /* do not tell which files have another name there */
    struct ica_progress *progress; /* NULL: nobody watches */
};

/* Where the settings want them; the path is "" for nowhere. */
struct ica_folders ica_folders_wanted(const struct ica_settings *settings,
                                      struct ica_progress *progress);

/* Make the folder `path`, or take it as it is if it is there and empty, but for what systems put
 * into each, if it was not filled to the end, or if it may hold the result of the same command:
 * that shows when it is filled. `in_groups` says that it will be ica_folders_fill() that does it.
 * ICA_EINVALID when it holds something else. */
enum ica_status ica_folders_prepare(const char *path, bool in_groups,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* The same for a folder that must be new or empty. */
enum ica_status ica_folders_prepare_empty(const char *path, struct ica_error *err) ICA_MUST_CHECK;

/* Make the folders of the plan, and put their files into them. A
 * file that fails stops no other; the first failure is returned, with a message that names the
 * file. ICA_EINVALID when other files are there than this call would put, ICA_ECANCELLED,
 * ICA_ENOMEM and ICA_EBUSY (another process is at it) end the work. */
enum ica_status ica_folders_fill(const struct ica_folders *folders,
                                 const struct ica_folder_plan *plan,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* Put the `n` files directly into the folder, likewise. */
enum ica_status ica_folder_fill(const struct ica_folders *folders, const char *const files[],
                                size_t n, struct ica_error *err) ICA_MUST_CHECK;

#endif
