/* SPDX-License-Identifier: Apache-2.0 */
/* Copies, links or moves one file into a folder. The file gets its final name only when complete,
 * and never overwrites another. */
#ifndef ICA_CLI_COPIES_COPY_FILE_H
#define ICA_CLI_COPIES_COPY_FILE_H

#include <stdbool.h>

#include "base/error.h"

/* Put a copy of the file `path`, with its date, into the open folder, or an absolute symbolic link
 * to it. Messages do not name the file. ICA_ECANCELLED (interrupted), ICA_EIO and
 * others. */
enum ica_status ica_copy_file(const char *path, bool link, int folder, const char *name,
                              struct ica_error *err) ICA_MUST_CHECK;

/* Whether `name` in the open folder is such a copy of, or link to, `path`. */
bool ica_is_copy_of(const char *path, bool link, int folder, const char *name);

/* Remove the temporary files that a killed process left in the folder. */
void ica_copy_clean(int folder);

/* Move `from` to `to`, even across file systems, creating parent folders. Messages do not name the
 * file. On failure it stays in place: ICA_EINVALID (`to` exists), ICA_ECANCELLED (interrupted),
 * ICA_EIO and others. */
enum ica_status ica_move_file(const char *from, const char *to,
                              struct ica_error *err) ICA_MUST_CHECK;

#endif
