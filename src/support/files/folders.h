/* SPDX-License-Identifier: Apache-2.0 */
/* Lists folders and joins paths. */
#ifndef ICA_SUPPORT_FILES_FOLDERS_H
#define ICA_SUPPORT_FILES_FOLDERS_H

#include <stddef.h>

#include "base/error.h"
#include "base/parallel.h"
#include "base/text.h"

/* ---- Paths ---- */

/* The length of `folder` without trailing slashes. */
size_t ica_path_length(const char *folder);

/* The bytes of `path` before its file's name, with the slash. */
size_t ica_path_folder_length(const char *path);

/* Compare the folders of two files, as they are spelt, like strcmp(). */
int ica_path_compare_folders(const char *a, const char *b);

/* "folder/name", or "name" below "" and "/name" below "/". Owned; NULL when memory is short. */
char *ica_path_below(const char *folder, const char *name);

/* ---- The names in one folder, sorted bytewise ---- */

/* Read the names in the folder `path`, except "." and "..". `n_found`, the number of files found so
 * far, is reported to `monitor`. Fails with ICA_ECANCELLED, ICA_ENOMEM or a system error. Clear
 * `entries` even on failure. */
enum ica_status ica_folder_entries_read(struct ica_text_list *entries, const char *path,
                                        const struct ica_monitor *monitor, size_t n_found,
                                        struct ica_error *err) ICA_MUST_CHECK;

#endif
