/* SPDX-License-Identifier: Apache-2.0 */
/* The groups of a collection as users see them: the clustering result, with their decisions (manual
 * edits) replayed on top. A decision identifies its group by witnesses, a sample of the members at
 * the time. */
#ifndef ICA_DOMAIN_COLLECTION_DECIDED_GROUPS_H
#define ICA_DOMAIN_COLLECTION_DECIDED_GROUPS_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "domain/collection/collection.h"
#include "domain/collection/decision.h"

struct ica_decided_group {
    int64_t id;
    const size_t *members;   /* indices of its images, the most typical first */
    size_t n_members;        /* > 0 */
    const char *name;        /* set by a user, borrowed from the decision; NULL if none */
    const char *description; /* set by a user, borrowed; NULL if none */
    const char *theme;       /* borrowed; NULL if the grouping has no themes */
    size_t cover;            /* index of an image */
    int64_t chosen_cover; /* the number of the image that a user chose, even if it has left; or 0 */
    const char *text;     /* generated name, if the owner of this struct has filled it in */
    double score;         /* how well the members support `text` */
    bool is_broad;        /* `text` is only a broad name */
    bool is_hidden;
    bool is_pinned;
};

/* Starts all zero. */
struct ica_decided_groups {
    size_t n;          /* images */
    int64_t *groups;   /* owned, n: the id of each image's group, or ICA_NO_CLUSTER */
    size_t *positions; /* owned, n: each image's rank within its group */
    size_t n_groups;
    struct ica_decided_group *items; /* owned: pinned ones first, then larger ones, then by id */
    size_t *members;                 /* owned */
    bool *holds;                     /* owned, per decision: whether it applies to these groups */
    int64_t last_target; /* the group that the last decision about a group was applied to */
    /* Whether images had joined a group whose creation was undone. They follow its original
     * members, through later decisions too. */
    bool has_followers;
};

/* Apply the decisions, in order of number, to the assignments and themes in `found`. `numbers`
 * lists the existing images, ascending. Assignments of other images are ignored, and unassigned
 * images are in no group.
 *
 * A gather decision moves images to the group that now has most of its witnesses. If the grouping
 * has left all of those ungrouped, they form a group with the images. Other decisions
 * apply to the group that has more than half of them, unless it is more than twice the size of the
 * original group, not counting images added later. A decision without witnesses, or whose witnesses
 * have all gone, finds its group by id.
 *
 * In a grouping with themes, every group has one: the theme of its texts, the majority theme of the
 * images it was created with, or else "Other photos". Renaming a theme to the name of another
 * merges them.
 *
 * `*out` borrows strings from the grouping and the decisions. Fails with ICA_ENOMEM. */
enum ica_status ica_decided_groups_make(struct ica_decided_groups *out, const int64_t numbers[],
                                        size_t n, const struct ica_grouping *found,
                                        const struct ica_decision decisions[], size_t n_decisions,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Move flagged images, given per image, to the end of their groups. ICA_ENOMEM. */
enum ica_status ica_decided_groups_put_flagged_last(struct ica_decided_groups *groups,
                                                    const bool is_flagged[],
                                                    struct ica_error *err) ICA_MUST_CHECK;

/* The group with that id; NULL if there is none. */
const struct ica_decided_group *ica_decided_groups_find(const struct ica_decided_groups *groups,
                                                        int64_t id);

/* Accepts an all-zero struct. */
void ica_decided_groups_clear(struct ica_decided_groups *groups);

#endif
