/* SPDX-License-Identifier: Apache-2.0 */
/* The folder that a command is to fill: what it holds, and whether it may be used. */
#ifndef ICA_CLI_COPIES_COPY_TARGET_H
#define ICA_CLI_COPIES_COPY_TARGET_H

#include <stddef.h>

#include "base/error.h"

/* In a folder until it is filled, so that the same command may go on after an interruption. */
#define ICA_UNFINISHED_MARK ".image-cluster-ai.unfinished"

/* A folder's entries, without system files and this program's marks. */
struct ica_target_contents {
    size_t n;
    bool is_unfinished;
    bool are_all_wanted; /* each is of the kind that was looked for */
};

/* Read the open folder. The wanted entries are those that are named like a group's folder. */
enum ica_status ica_target_look_into(int folder, struct ica_target_contents *out,
                                     struct ica_error *err) ICA_MUST_CHECK;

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

/* Put ICA_UNFINISHED_MARK into the open folder, and keep other processes out until the caller
 * releases `*mark`, also after a failure. ICA_EBUSY if another has claimed the folder. */
enum ica_status ica_target_claim(int root, int *mark, struct ica_error *err) ICA_MUST_CHECK;

/* Create the folder of a gallery and mark it as unfinished. It must be new, empty or an unfinished
 * gallery, whose files are deleted, as the photos may have changed since. Fails like
 * ica_folders_prepare() and ica_target_claim(). `*mark` starts as -1, and goes to
 * ica_gallery_folder_end() in any case. */
enum ica_status ica_gallery_folder_begin(const char *path, int *mark,
                                         struct ica_error *err) ICA_MUST_CHECK;

void ica_gallery_folder_end(const char *path, int mark, bool is_complete);

#endif
