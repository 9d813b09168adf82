/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the groups whose texts no longer fit their members. */
#ifndef ICA_APPLICATION_COLLECTIONS_NAMING_GROUP_STATES_H
#define ICA_APPLICATION_COLLECTIONS_NAMING_GROUP_STATES_H

#include "application/collections/collections.h"
#include "application/collections/grouping_settings.h"
#include "domain/description/description.h"
#include "ports/collection_queries.h"

/* ---- Sizes before an edit ----
 * The sizes of a collection's groups before an edit. An edit moves images one way, so the groups
 * that still have their size afterwards are those that it has not touched. */

/* Starts all zero. */
struct ica_group_counts {
    struct ica_group_count *counts; /* owned; sorted */
    size_t n;
    size_t capacity;
    int64_t images_revision; /* changes when a date or place is corrected */
};

/* To be cleared. After a failure it lacks groups, which then count as touched. */
void ica_group_counts_load(struct ica_group_counts *sizes, struct ica_collections *collections,
                           const char *id);

void ica_group_counts_clear(struct ica_group_counts *sizes);

/* ---- The states ----
 * The groups of one grouping as they are now, each with its text and whether that still fits. */

struct ica_group_state {
    int64_t id;
    struct ica_member_sample members;   /* only their number, if it was not examined */
    struct ica_description description; /* its text and score */
    enum ica_text_origin origin;
    bool is_outdated; /* it has no text, or has changed much since it got it */
    /* A new text (struct ica_group_text) is stored for this decision. `members` is stored with it
     * unless the group is still roughly as the strategy found it. */
    int64_t decision;
    bool is_unedited;
};

/* Starts all zero. */
struct ica_group_states {
    struct ica_buffer settings;
    int64_t last_membership_edit;   /* number of the last merge, split or move that is not undone */
    struct ica_group_state *groups; /* owned; the largest first */
    size_t n;                       /* also 0 if the grouping is missing or awaits recomputation */
};

/* Only the members of groups that differ from `before`, or whose text was undone, are read; the
 * others count as up to date.
 * To be cleared whatever is returned. ICA_ENOMEM, and what the queries fail with. */
enum ica_status ica_group_states_load(struct ica_group_states *states,
                                      struct ica_collection_queries *queries, int64_t grouping,
                                      const struct ica_group_counts *before,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Give a group that was not examined its sample of members. Fails like the queries. */
enum ica_status ica_group_state_sample(struct ica_group_state *group,
                                       struct ica_collections *collections, const char *id,
                                       int64_t grouping, struct ica_error *err) ICA_MUST_CHECK;

void ica_group_states_clear(struct ica_group_states *states);

#endif
