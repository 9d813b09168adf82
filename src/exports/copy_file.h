/* SPDX-License-Identifier: Apache-2.0 */
/* Copies, links or moves one file into a folder. The file gets its final name only when complete,
 * and never overwrites another. */
#ifndef ICA_EXPORTS_COPY_FILE_H
#define ICA_EXPORTS_COPY_FILE_H

#include "base/error.h"
#include "base/parallel.h"

/* Put a copy of the file `path` into the open folder, or an absolute symbolic link to it. A copy
 * has the original's date, and is no more readable. Messages do not name the file. ICA_ECANCELLED
 * (by `monitor`), ICA_EIO and others. */
enum ica_status ica_copy_file(const char *path, bool link, int folder, const char *name,
                              const struct ica_monitor *monitor,
                              struct ica_error *err) ICA_MUST_CHECK;

/* Whether `name` in the open folder is a real file with the bytes of `path`, or such a link. */
bool ica_is_copy_of(const char *path, bool link, int folder, const char *name);

/* Open the folder that contains `path`. On failure, returns -1 and sets errno. */
int ica_parent_folder_open(const char *path);

/* Remove the temporary files that a killed process left in the folder. */
void ica_copy_clean(int folder);

/* Move `from` to `to`, creating parent folders. Across file systems it keeps what mv keeps.
 * Messages do not name the file. On failure it stays in place: ICA_EINVALID (`to` exists),
 * ICA_EBUSY (it is being written), ICA_ECANCELLED (by `monitor`), ICA_EIO and others. */
enum ica_status ica_move_file(const char *from, const char *to, const struct ica_monitor *monitor,
                              struct ica_error *err) ICA_MUST_CHECK;

/* The last step of a move across disks, which a kill may have left undone: remove `from`, if `to`
 * is on the disk with the same bytes. Fails like ica_move_file(). */
enum ica_status ica_move_complete(const char *from, const char *to,
                                  struct ica_error *err) ICA_MUST_CHECK;

#endif
