/* SPDX-License-Identifier: Apache-2.0 */
/* Recognises folders whose disk is not mounted. A file that is put into a bare mount point vanishes
 * from view when the disk returns. */
#ifndef ICA_EXPORTS_MOVES_ABSENT_DISK_H
#define ICA_EXPORTS_MOVES_ABSENT_DISK_H

#include "exports/moves/shot_moves.h"

enum ica_disk_use {
    ICA_DISK_COPY_TARGET, /* also of links */
    ICA_DISK_MOVE_TARGET,
    ICA_DISK_ORIGIN, /* files were moved out of it, and may return */
};

/* ICA_ENOTFOUND if `folder`, which need not exist, seems to be on an absent disk. */
enum ica_status ica_disk_check(const char *folder, enum ica_disk_use use,
                               struct ica_error *err) ICA_MUST_CHECK;

/* Remember the disks on the way to `folder`, for later checks. */
void ica_disk_remember(const char *folder, enum ica_disk_use use);

/* Check the folders of a collection that files are about to return to, by the photos that it knows
 * there. Sorts their `paths`, which are relative to the collection's folder. Fails like
 * ica_disk_check(), with ICA_ENOMEM, and like the store. */
enum ica_status ica_disk_check_origins(const struct ica_photo_moves *moves, const char *paths[],
                                       size_t n, struct ica_error *err) ICA_MUST_CHECK;

#endif
