/* SPDX-License-Identifier: Apache-2.0 */
/* Sorting the images into folders, one per group: `--copy-to` and `--link-to`.
 *
 * Each image is accompanied by its related files (exports/companions.h), under portable names.
 * Nothing is ever overwritten, and a file gets its name only when it is complete. A marker file
 * stays in the folder until all are there, so that repeating the command resumes the work. */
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

enum ica_target_state {
    ICA_TARGET_EMPTY, /* or missing */
    ICA_TARGET_UNFINISHED,
    ICA_TARGET_SORTED,   /* by `cluster`, in this or an earlier version */
    ICA_TARGET_PREPARED, /* it has subfolders, but no file */
    ICA_TARGET_OTHER,
};

enum ica_target_state ica_target_state(const char *path);

/* ICA_EINVALID, with the message that the folder is not empty. */
enum ica_status ica_target_refuse(const char *path, struct ica_error *err) ICA_MUST_CHECK;

/* Create the folder `path`. An existing one is accepted if it is empty apart from system files, was
 * left incomplete, or may hold the same command's result, which is verified during filling.
 * Otherwise fails with ICA_EINVALID. Set `in_groups` if ica_folders_fill() will fill it with
 * numbered groups or events. */
enum ica_status ica_folders_prepare(const char *path, bool in_groups,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Like ica_folders_prepare(), but the folder must be new or empty. */
enum ica_status ica_folders_prepare_empty(const char *path, struct ica_error *err) ICA_MUST_CHECK;

/* Create and fill the folders of the plan. A failed file does not stop the others; the first
 * failure is returned, with a message that names the file. Fatal errors: ICA_EINVALID (unexpected
 * files are present), ICA_EBUSY (another process is filling it), ICA_ECANCELLED, ICA_ENOMEM. */
enum ica_status ica_folders_fill(const struct ica_folders *folders,
                                 const struct ica_folder_plan *plan,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* Like ica_folders_fill(), but puts the `n` files directly into the folder. */
enum ica_status ica_folder_fill(const struct ica_folders *folders, const char *const files[],
                                size_t n, struct ica_error *err) ICA_MUST_CHECK;

/* Create the folder of a gallery and mark it as unfinished. It must be new, empty or an unfinished
 * gallery, whose files are deleted, as the photos may have changed since. Fails like
 * ica_folders_fill(). `*mark` starts as -1, and goes to ica_gallery_folder_end() in any case. */
enum ica_status ica_gallery_folder_begin(const char *path, int *mark,
                                         struct ica_error *err) ICA_MUST_CHECK;

void ica_gallery_folder_end(const char *path, int mark, bool is_complete);

#endif
