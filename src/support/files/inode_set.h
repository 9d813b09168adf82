/* SPDX-License-Identifier: Apache-2.0 */
/* A set of files or folders, keyed by device and inode. */
#ifndef ICA_SUPPORT_FILES_INODE_SET_H
#define ICA_SUPPORT_FILES_INODE_SET_H

#include <stddef.h>
#include <sys/stat.h>

struct ica_inode {
    dev_t device;
    ino_t inode;
    size_t item; /* for the caller's use; initially 0 */
};

/* Zero-initialised is empty. */
struct ica_inode_set {
    void *tree; /* see tsearch(3) */
};

/* Insert the file that `facts` describes; `*again` tells whether it was present. Returns its entry,
 * or NULL if out of memory. */
struct ica_inode *ica_inode_set_put(struct ica_inode_set *set, const struct stat *facts,
                                    bool *again);

void ica_inode_set_clear(struct ica_inode_set *set);

#endif
