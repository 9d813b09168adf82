/* SPDX-License-Identifier: Apache-2.0 */
/* Folders that systems and devices make beside the photos. */
#ifndef ICA_SUPPORT_FILES_SYSTEM_FOLDER_H
#define ICA_SUPPORT_FILES_SYSTEM_FOLDER_H

#include <stdbool.h>

/* Whether folders of this name hold thumbnails, deleted files, snapshots or recovered fragments
 * rather than the user's files. */
bool ica_is_system_folder(const char *name);

/* Whether the folder `path` has a marker that hides its whole tree from galleries (Android's
 * .nomedia, Nextcloud's .noimage), or holds the previews, caches or bin of a library. */
bool ica_is_no_media_folder(const char *path);

/* Whether `path` is the top of a library: a tree whose files another program's database lists. */
bool ica_is_library_folder(const char *path);

/* The file that marks a sorted folder where extended attributes cannot. */
#define ICA_SORTED_MARK ".image-cluster-ai.sorted"

/* Whether the folder `path` is marked as the output of `cluster`. */
bool ica_is_sorted_folder(const char *path);

/* Set or remove that mark; false on failure. */
bool ica_sorted_folder_mark(const char *path, bool is_sorted);

#endif
