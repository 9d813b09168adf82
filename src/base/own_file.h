/* SPDX-License-Identifier: Apache-2.0 */
/* Locates the running binary. */
#ifndef ICA_BASE_OWN_FILE_H
#define ICA_BASE_OWN_FILE_H

#include <limits.h>
#include <stdbool.h>

/* The path of the executable or shared library that contains this code. On failure, returns false
 * and sets errno. */
bool ica_own_file(char path[PATH_MAX]);

/* The binary's folder, without a trailing slash. */
bool ica_own_folder(char path[PATH_MAX]);

#endif
