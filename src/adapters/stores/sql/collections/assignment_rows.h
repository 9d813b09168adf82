/* SPDX-License-Identifier: Apache-2.0 */
/* An in-memory copy of some or all image-to-group assignments of one grouping. Rows are written
 * back where the user's edits (decisions) change them. All functions fail like the store. */
#ifndef ICA_ADAPTERS_STORES_SQL_COLLECTIONS_ASSIGNMENT_ROWS_H
#define ICA_ADAPTERS_STORES_SQL_COLLECTIONS_ASSIGNMENT_ROWS_H

#include "domain/collection/decided_groups.h"
#include "support/sql/rows.h"

struct ica_assignment_row {
    int64_t image;
    int64_t group;
    int64_t position; /* -1: the image has no row yet */
    /* position from the clustering strategy; orders the members of any group */
    uint32_t found_position;
    bool is_flagged;
    char taken_at[ICA_TAKEN_AT_SIZE];
    bool has_camera;
    bool has_position;
};

/* The first three members are set, the others start as zero. */
struct ica_assignment_rows {
    const struct ica_database *database;
    const char *collection;
    int64_t grouping;
    struct ica_assignment_row *items; /* owned; ascending by image */
    int64_t *numbers;                 /* owned; the image number of each item */
    size_t n;
    size_t capacity;
    int64_t *groups; /* owned; ascending: the groups whose members were read for a decision */
    size_t n_groups;
};

/* Read the rows of all images. */
enum ica_status ica_assignment_rows_read_all(struct ica_assignment_rows *rows,
                                             struct ica_error *err) ICA_MUST_CHECK;

/* Read all rows that a decision depends on or can change: its images, and the members of their
 * groups, of its own group, and of the groups of its witnesses (images that identify a group after
 * reclustering). */
enum ica_status ica_assignment_rows_read_affected(struct ica_assignment_rows *rows,
                                                  const struct ica_decision *decision,
                                                  struct ica_error *err) ICA_MUST_CHECK;

/* ica_decided_groups_make() for these rows, with flagged images last in their groups. */
enum ica_status ica_assignment_rows_decide(const struct ica_assignment_rows *rows,
                                           const struct ica_grouping *found,
                                           const struct ica_decision decisions[],
                                           size_t n_decisions, struct ica_decided_groups *outcome,
                                           struct ica_error *err) ICA_MUST_CHECK;

/* Write the rows that differ from `outcome`, which was made of `found`, and the size and dates
 * of its groups. */
enum ica_status ica_assignment_rows_write(const struct ica_assignment_rows *rows,
                                          const struct ica_assignment found[], size_t n_found,
                                          const struct ica_decided_groups *outcome,
                                          struct ica_error *err) ICA_MUST_CHECK;

void ica_assignment_rows_clear(struct ica_assignment_rows *rows);

#endif
