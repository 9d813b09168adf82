/* SPDX-License-Identifier: Apache-2.0 */
/* Copies, links or moves one file into a folder. The file gets its final name only when complete,
 * and never overwrites another. */
#ifndef ICA_EXPORTS_COPY_FILE_H
#define ICA_EXPORTS_COPY_FILE_H

#include <stdbool.h>

#include "base/error.h"
#include "base/parallel.h"

/* Put a copy of the file `path`, with its date, into the open folder, or an absolute symbolic link
 * to it. Messages do not name the file. ICA_ECANCELLED (by `monitor`), ICA_EIO and
 * others. */
enum ica_status ica_copy_file(const char *path, bool link, int folder, const char *name,
                              const struct ica_monitor *monitor,
                              struct ica_error *err) ICA_MUST_CHECK;

/* Whether `name` in the open folder is such a copy of, or link to, `path`. */
bool ica_is_copy_of(const char *path, bool link, int folder, const char *name);

/* The same, but equal sizes and dates do not suffice: the bytes are compared. */
bool ica_is_exact_copy_of(const char *path, bool link, int folder, const char *name);

/* Remove the temporary files that a killed process left in the folder. */
void ica_copy_clean(int folder);

/* Move `from` to `to`, even across file systems, creating parent folders. Messages do not name the
 * file. On failure it stays in place: ICA_EINVALID (`to` exists), ICA_ECANCELLED (by `monitor`),
 * ICA_EIO and others. */
enum ica_status ica_move_file(const char *from, const char *to, const struct ica_monitor *monitor,
                              struct ica_error *err) ICA_MUST_CHECK;

/* End a move across disks that was killed after its copy: remove `from`, once `to` is on the disk.
 * The caller has compared their contents. Fails like ica_move_file(). */
enum ica_status ica_move_complete(const char *from, const char *to,
                                  struct ica_error *err) ICA_MUST_CHECK;

#endif
