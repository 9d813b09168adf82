/* SPDX-License-Identifier: Apache-2.0 */
/* Where the program and the user's data are on this machine. */
#ifndef ICA_BASE_LOCATIONS_H
#define ICA_BASE_LOCATIONS_H

#include <limits.h>
#include <stddef.h>
#include <sys/types.h>

/* ---- The running binary ---- */

/* The path of the executable or shared library that contains this code. On failure, returns false
 * and sets errno. */
bool ica_binary_path(char path[PATH_MAX]);

/* The binary's folder, without a trailing slash. */
bool ica_own_folder(char path[PATH_MAX]);

/* ---- XDG data and cache folders ---- */

enum ica_user_folder { ICA_USER_DATA, ICA_USER_CACHE };

/* Write the base folder to `path`: the XDG variable if it is an absolute path, else the default in
 * the home folder. False if there is no home folder or `size` is too small. */
bool ica_user_folder_find(enum ica_user_folder which, char *path, size_t size);

/* The mode for creating the folder `path` or its parents: owner-only inside the user's XDG folders;
 * elsewhere the umask decides. */
mode_t ica_user_folder_mode(const char *path);

#endif
