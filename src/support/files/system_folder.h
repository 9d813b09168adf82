/* SPDX-License-Identifier: Apache-2.0 */
/* Folders that systems and devices make beside the photos. */
#ifndef ICA_SUPPORT_FILES_SYSTEM_FOLDER_H
#define ICA_SUPPORT_FILES_SYSTEM_FOLDER_H

/* Whether folders of this name hold thumbnails, deleted files, snapshots or recovered fragments
 * rather than the user's files. */
bool ica_is_system_folder(const char *name);

/* Whether the folder `path` has a marker that hides its whole tree from galleries (Android's
 * .nomedia, Nextcloud's .noimage), or holds the previews, caches or bin of a library. */
bool ica_is_no_media_folder(const char *path);

/* Whether `path` is the top of a library: a tree whose files another program's database lists. */
bool ica_is_library_folder(const char *path);

/* Whether `path` holds a catalogue, such as Lightroom's, that refers to ordinary photos below it.
 */
bool ica_is_catalogue_folder(const char *path);

/* Whether `path` is the top of a version-controlled tree, or of a vault of notes. */
bool ica_is_repository_folder(const char *path);

/* Whether `path` is that, or the top of another tree whose files refer to its images by their
 * paths: source code, a game, an application or a saved page. */
bool ica_is_project_folder(const char *path);

/* The file that marks a sorted folder where extended attributes cannot. */
#define ICA_SORTED_MARK ".image-cluster-ai.sorted"

/* Whether the folder `path` is marked as the output of `cluster`. */
bool ica_is_sorted_folder(const char *path);

/* Whether that mark is an extended attribute, which downloads and ordinary archives do not carry.
 */
bool ica_has_sorted_attribute(const char *path);

/* Set the mark, as an attribute if that is preferred and possible; false on failure. */
bool ica_sorted_folder_mark(const char *path, bool prefers_attribute);

void ica_sorted_folder_unmark(const char *path);

#endif
