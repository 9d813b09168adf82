/* SPDX-License-Identifier: Apache-2.0 */
/* Joins paths. */
#ifndef ICA_SUPPORT_FILES_PATH_H
#define ICA_SUPPORT_FILES_PATH_H

#include <stddef.h>

/* The length of `folder` without trailing slashes. */
size_t ica_path_length(const char *folder);

/* "folder/name", or "name" below "" and "/name" below "/". Owned; NULL when memory is short. */
char *ica_path_below(const char *folder, const char *name);

#endif
