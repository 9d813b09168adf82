/* SPDX-License-Identifier: Apache-2.0 */
/* A set of files or folders, by device and inode. */
#include "support/files/inode_set.h"

#include <stdint.h>
#include <stdlib.h>

#include "base/memory.h"

#define INITIAL_SLOTS 64 /* a power of two */

static struct ica_inode *find_slot(const struct ica_inode_set *set, dev_t device, ino_t inode)
{
    uint64_t hash = ((uint64_t)inode ^ (uint64_t)device << 32) * UINT64_C(0x9E3779B97F4A7C15);
    size_t i = (size_t)(hash >> 32) & (set->capacity - 1);
    while (set->slots[i].taken &&
           (set->slots[i].device != device || set->slots[i].inode != inode)) {
        i = (i + 1) & (set->capacity - 1);
    }
    return &set->slots[i];
}

static bool grow(struct ica_inode_set *set)
{
    struct ica_inode_set larger = {.capacity = set->capacity ? set->capacity * 2 : INITIAL_SLOTS,
                                   .count = set->count};
    larger.slots = ica_array_new(larger.capacity, sizeof *larger.slots);
    if (!larger.slots) {
        return false;
    }
    for (size_t i = 0; i < set->capacity; i++) {
        if (set->slots[i].taken) {
            *find_slot(&larger, set->slots[i].device, set->slots[i].inode) = set->slots[i];
        }
    }
    free(set->slots);
    *set = larger;
    return true;
}

struct ica_inode *ica_inode_set_put(struct ica_inode_set *set, const struct stat *facts,
                                    bool *again)
{
    if (set->count >= set->capacity / 2 && !grow(set)) {
        return NULL;
    }
    struct ica_inode *slot = find_slot(set, facts->st_dev, facts->st_ino);
    *again = slot->taken;
    if (!slot->taken) {
        *slot = (struct ica_inode){.device = facts->st_dev, .inode = facts->st_ino, .taken = true};
        set->count++;
    }
    return slot;
}
