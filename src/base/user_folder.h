/* SPDX-License-Identifier: Apache-2.0 */
/* The user's data and cache folders, per the XDG Base Directory Specification. */
#ifndef ICA_BASE_USER_FOLDER_H
#define ICA_BASE_USER_FOLDER_H

#include <stdbool.h>
#include <stddef.h>
#include <sys/types.h>

enum ica_user_folder { ICA_USER_DATA, ICA_USER_CACHE };

/* Write the base folder to `path`: the XDG variable if it is an absolute path, else the default in
 * the home folder. False if there is no home folder or `size` is too small. */
bool ica_user_folder_find(enum ica_user_folder which, char *path, size_t size);

/* The mode for creating the folder `path` or its parents: owner-only inside the user's XDG folders;
 * elsewhere the umask decides. */
mode_t ica_user_folder_mode(const char *path);

#endif
