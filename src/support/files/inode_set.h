/* SPDX-License-Identifier: Apache-2.0 */
/* A hash set of files or folders, keyed by device and inode. */
#ifndef ICA_SUPPORT_FILES_INODE_SET_H
#define ICA_SUPPORT_FILES_INODE_SET_H

#include <stdbool.h>
#include <stddef.h>
#include <sys/stat.h>

struct ica_inode {
    dev_t device;
    ino_t inode;
    size_t item; /* for the caller's use; initially 0 */
    bool taken;
};

/* Open addressing, at most half full. Zero-initialised is empty; `slots` is to be freed. */
struct ica_inode_set {
    struct ica_inode *slots;
    size_t capacity;
    size_t count;
};

/* Insert the file that `facts` describes; `*again` tells whether it was present. Returns its entry,
 * valid until the next insertion, or NULL if out of memory. */
struct ica_inode *ica_inode_set_put(struct ica_inode_set *set, const struct stat *facts,
                                    bool *again);

#endif
