/* SPDX-License-Identifier: Apache-2.0 */
/* Recognises folders whose disk is not mounted. A file that is moved into a bare mount point
 * vanishes from view when the disk returns. Both checks fail with ICA_ENOTFOUND for such a folder,
 * with ICA_ENOMEM, and like the store. */
#ifndef ICA_EXPORTS_MOVES_ABSENT_DISK_H
#define ICA_EXPORTS_MOVES_ABSENT_DISK_H

#include "exports/moves/photo_moves.h"

/* Check the folder that photos are about to be moved out to, and remember it for the next time. */
enum ica_status ica_disk_check_target(const struct ica_photo_moves *moves,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Check the folders that files are about to return to. Sorts their `paths`, which are relative to
 * the collection's folder. */
enum ica_status ica_disk_check_origins(const struct ica_photo_moves *moves, const char *paths[],
                                       size_t n, struct ica_error *err) ICA_MUST_CHECK;

#endif
