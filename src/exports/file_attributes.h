/* SPDX-License-Identifier: Apache-2.0 */
/* Passes a file's permissions and other attributes on to its copy, as far as the user's rights and
 * the copy's file system allow. `original` and `copy` are open files, and `facts` the original's.
 */
#ifndef ICA_EXPORTS_FILE_ATTRIBUTES_H
#define ICA_EXPORTS_FILE_ATTRIBUTES_H

#include <sys/stat.h>

#include "base/error.h"

/* Whether its permissions let every user read the file. */
bool ica_file_is_public(int original, const struct stat *facts);

/* Pass on the group, the access control list and the mode. If the group or the list cannot be kept,
 * the copy is for its owner alone. */
void ica_file_keep_permissions(int original, const struct stat *facts, int copy);

/* Pass on those, the owner and the extended attributes, as mv does. Fails with the errors of the
 * file system if it has such attributes, but cannot store these. */
enum ica_status ica_file_keep_attributes(int original, const struct stat *facts, int copy,
                                         struct ica_error *err) ICA_MUST_CHECK;

#endif
