/* SPDX-License-Identifier: Apache-2.0 */
/* The desktop's bin as a place to move photos to. Each collection has one folder in it, so the
 * journal of moves works as in any other folder. */
#ifndef ICA_EXPORTS_MOVES_DESKTOP_BIN_H
#define ICA_EXPORTS_MOVES_DESKTOP_BIN_H

#include <limits.h>

#include "ports/collection_store.h"

struct ica_desktop_bin {
    char folder[PATH_MAX]; /* the collection's folder in the bin; need not exist */
    char record[PATH_MAX]; /* the .trashinfo file that describes it to the desktop */
};

/* False if the user has neither a bin nor a desktop, as in a service or a container, where nobody
 * would see the bin and it may not outlast the process. */
bool ica_desktop_bin_find(struct ica_desktop_bin *bin, const struct ica_collection *collection);

/* Write the record; call it before moving photos in. Fails with the errors of the file system. */
enum ica_status ica_desktop_bin_prepare(struct ica_desktop_bin *bin,
                                        const struct ica_collection *collection,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Take the folder and its record out of the bin if no file is left in it. */
void ica_desktop_bin_tidy(const struct ica_desktop_bin *bin);

#endif
