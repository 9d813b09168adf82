/* SPDX-License-Identifier: Apache-2.0 */
/* What earlier copies and moves of this user have seen of a folder. This cannot be kept in the
 * folder itself, which may be absent or a stranger's.
 *
 * Format 1 has a file for each folder and role: image-cluster-ai/folders-1/ROLE-HASH in the user's
 * data folder. HASH is the SHA-256 of the folder's real path, and the content its inode number as
 * text. In the role "target-ID", the collection ID has moved photos to the folder, and the content
 * is its path, or empty if an undo has brought all back. Without a writable data folder, nothing is
 * known. */
#ifndef ICA_EXPORTS_MOVES_KNOWN_FOLDERS_H
#define ICA_EXPORTS_MOVES_KNOWN_FOLDERS_H

#include <stdint.h>

#include "support/files/folders.h"

#define ICA_MOUNT_POINT   "mount"
#define ICA_TARGET_PARENT "parent" /* files were moved to a folder below it */
#define ICA_SOURCE_FOLDER "source" /* files were moved out of it, or out of a folder below it */

/* Remember the existing `folder`, a real path, in one of those roles. */
void ica_known_folder_add(const char *role, const char *folder);

/* The inode number that it had then; 0 if it is not known in that role. */
uint64_t ica_known_folder_find(const char *role, const char *folder);

enum ica_target_state {
    ICA_TARGET_UNKNOWN,
    ICA_TARGET_IN_USE,  /* photos of the collection were moved there */
    ICA_TARGET_EMPTIED, /* by an undo */
};

/* Remember what `folder`, which need not exist, is to the collection `id`. */
void ica_known_target_set(const char *id, const char *folder, enum ica_target_state state);

enum ica_target_state ica_known_target_find(const char *id, const char *folder);

/* Append the folders that are in use. Fails with ICA_ENOMEM. */
enum ica_status ica_known_targets_list(const char *id, struct ica_text_list *out,
                                       struct ica_error *err) ICA_MUST_CHECK;

#endif
