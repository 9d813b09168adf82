/* SPDX-License-Identifier: Apache-2.0 */
/* The sizes of a collection's groups before an edit. An edit moves images one way, so the groups
 * that still have their size afterwards are those that it has not touched. */
#ifndef ICA_APPLICATION_COLLECTIONS_NAMING_GROUP_CENSUS_H
#define ICA_APPLICATION_COLLECTIONS_NAMING_GROUP_CENSUS_H

#include "application/collections/collections.h"

/* Starts all zero. */
struct ica_group_census {
    struct ica_group_count *counts; /* owned; sorted */
    size_t n;
    size_t capacity;
    int64_t images_revision; /* changes when a date or place is corrected */
};

/* To be cleared. After a failure it lacks groups, which then count as touched. */
void ica_group_census_take(struct ica_group_census *census, struct ica_collections *collections,
                           const char *id);

/* Whether the group was there with that size. */
bool ica_group_census_has(const struct ica_group_census *census, struct ica_group_count count);

void ica_group_census_clear(struct ica_group_census *census);

#endif
