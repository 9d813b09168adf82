/* SPDX-License-Identifier: Apache-2.0 */
/* Sorting the images into folders, one per group: `--copy-to` and `--link-to`.
 *
 * Each image is accompanied by its related files (exports/companions.h), under portable names.
 * Nothing is ever overwritten, and a file gets its name only when it is complete. A marker file
 * stays in the folder until all are there, so that repeating the command resumes the work. */
#ifndef ICA_CLI_FOLDERS_H
#define ICA_CLI_FOLDERS_H

#include <stddef.h>

#include "base/error.h"
#include "cli/progress.h"
#include "cli/settings.h"
#include "exports/folder_plan.h"

/* Where the images go. */
struct ica_folders {
    const char *path;
    bool link;      /* absolute symbolic links instead of copies */
    bool moves;     /* see cli/sorting/moving.h */
    bool numbered;  /* names begin with their position in a group's folder */
    bool is_export; /* a collection's export never resumes beside a hidden or outdated copy */
    bool quiet;     /* do not report renamed files */
    struct ica_progress *progress; /* may be NULL */
};

/* The destination given by the settings; its path is "" if there is none. */
struct ica_folders ica_folders_wanted(const struct ica_settings *settings,
                                      struct ica_progress *progress);

/* Create and fill the folders of the plan. A failed file does not stop the others; the first
 * failure is returned, with a message that names the file. Fatal errors: ICA_EINVALID (unexpected
 * files are present), ICA_EBUSY (another process is filling it), ICA_ECANCELLED, ICA_ENOMEM. */
enum ica_status ica_folders_fill(const struct ica_folders *folders,
                                 const struct ica_folder_plan *plan,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* Like ica_folders_fill(), but puts the `n` files directly into the folder. */
enum ica_status ica_folder_fill(const struct ica_folders *folders, const char *const files[],
                                size_t n, struct ica_error *err) ICA_MUST_CHECK;

#endif
