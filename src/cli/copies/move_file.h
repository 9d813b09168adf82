/* SPDX-License-Identifier: Apache-2.0 */
/* Moves a file without overwriting another. */
#ifndef ICA_CLI_COPIES_MOVE_FILE_H
#define ICA_CLI_COPIES_MOVE_FILE_H

#include "base/error.h"

/* Move `from` to `to`, even across file systems, creating parent folders. Messages do not name the
 * file. On failure it stays in place: ICA_EINVALID (`to` exists), ICA_ECANCELLED (interrupted),
 * ICA_EIO and others. */
enum ica_status ica_move_file(const char *from, const char *to,
                              struct ica_error *err) ICA_MUST_CHECK;

#endif
