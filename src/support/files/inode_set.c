/* SPDX-License-Identifier: Apache-2.0 */
/* A set of files or folders, by device and inode. */
#include "support/files/inode_set.h"

#include <search.h>
#include <stdlib.h>

#include "base/order.h"

static int compare(const void *a, const void *b)
{
    const struct ica_inode *x = a;
    const struct ica_inode *y = b;
    return x->inode != y->inode ? ICA_ORDER(x->inode, y->inode) : ICA_ORDER(x->device, y->device);
}

struct ica_inode *ica_inode_set_put(struct ica_inode_set *set, const struct stat *facts,
                                    bool *again)
{
    struct ica_inode *added = malloc(sizeof *added);
    if (!added) {
        return NULL;
    }
    *added = (struct ica_inode){.device = facts->st_dev, .inode = facts->st_ino};
    struct ica_inode **found = tsearch(added, &set->tree, compare);
    *again = found && *found != added;
    if (!found || *again) {
        free(added);
    }
    return found ? *found : NULL;
}

void ica_inode_set_clear(struct ica_inode_set *set)
{
    tdestroy(set->tree, free);
    set->tree = NULL;
}
