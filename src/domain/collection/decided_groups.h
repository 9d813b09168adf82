/* SPDX-License-Identifier: Apache-2.0 */
/* The groups of a collection as users see them: what a strategy has found, with all that was
 * decided since. */
#ifndef ICA_DOMAIN_COLLECTION_DECIDED_GROUPS_H
#define ICA_DOMAIN_COLLECTION_DECIDED_GROUPS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "domain/collection/collection.h"
#include "domain/collection/decision.h"

struct ica_decided_group {
    int64_t id;
    const size_t *members;   /* indices of its images, the most typical first */
    size_t n_members;        /* > 0 */
    const char *name;        /* the user's, borrowed from the decision; NULL without */
    const char *description; /* likewise */
    const char *theme;       /* borrowed; NULL if the grouping has no themes */
    size_t cover;            /* index of an image */
    int64_t chosen_cover; /* the number of the image that a user chose, even if it has left; or 0 */
    const char *text;     /* the program's name for it, where the owner of the groups has set it */
    double score;         /* of that name */
    bool is_hidden;
    bool is_pinned;
};

/* Starts all zero. */
struct ica_decided_groups {
    size_t n;          /* images */
    int64_t *groups;   /* owned, n: the id of each image's group, or ICA_NO_CLUSTER */
    size_t *positions; /* owned, n: of each image among the members of its group */
    size_t n_groups;
    struct ica_decided_group *items; /* owned: pinned ones first, then larger ones, then by id */
    size_t *members;                 /* owned */
    bool *holds;         /* owned, per decision: whether it makes sense of these groups */
    int64_t last_target; /* the group that the last decision about a group was applied to */
    /* Whether images had joined a group whose founding was undone: they follow its founders, also
     * through later decisions. */
    bool has_followers;
};

/* Apply the decisions, by number, to the assignments and themes that a strategy has `found`.
 * `numbers` are the images that there are, ascending; assignments of others are passed over, and
 * images without a place are in no group.
 *
 * Images are gathered where most of the group's witnesses are now. What is said of a group holds
 * for the one that has more than half of them, unless it is more than twice as large as the group
 * was: that is another one. Images that came later do not count. A decision without witnesses
 * means the group with its id.
 *
 * In a grouping with themes, every group has one: that of its texts, that of most of the images it
 * was founded with, or else "Other photos". Renaming a theme to the name of another merges them.
 *
 * `*out` borrows texts of the grouping and the decisions. ICA_ENOMEM. */
enum ica_status ica_decided_groups_make(struct ica_decided_groups *out, const int64_t numbers[],
                                        size_t n, const struct ica_grouping *found,
                                        const struct ica_decision decisions[], size_t n_decisions,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Move flagged images, given per image, to the end of their groups. ICA_ENOMEM. */
enum ica_status ica_decided_groups_put_flagged_last(struct ica_decided_groups *groups,
                                                    const bool is_flagged[],
                                                    struct ica_error *err) ICA_MUST_CHECK;

/* The group of that id; NULL if there is none. */
const struct ica_decided_group *ica_decided_groups_find(const struct ica_decided_groups *groups,
                                                        int64_t id);

/* Accepts an all-zero struct. */
void ica_decided_groups_clear(struct ica_decided_groups *groups);

#endif
