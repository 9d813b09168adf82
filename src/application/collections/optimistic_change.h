/* SPDX-License-Identifier: Apache-2.0 */
/* Optimistic concurrency for collections: a change is computed from the current state, and never
 * overwrites a concurrent one. */
#ifndef ICA_APPLICATION_COLLECTIONS_OPTIMISTIC_CHANGE_H
#define ICA_APPLICATION_COLLECTIONS_OPTIMISTIC_CHANGE_H

#include "application/collections/collections.h"
#include "application/collections/snapshot.h"

/* Callbacks that compute a change. Embed this as the first member of their context. */
struct ica_change_maker {
    /* Fill the all-zero change, which may borrow from the maker. Called again if
     * the collection has changed. */
    enum ica_status (*make)(struct ica_change_maker *maker, struct ica_collection_queries *queries,
                            struct ica_collection_change *change, struct ica_error *err);
    void (*clear)(struct ica_change_maker *maker); /* after each call of make; may be NULL */
};

/* Compute and apply a change to the collection `id`. Fails with ICA_ECONFLICT if it is no longer at
 * `revision` (0: any), or with an error of the maker or the store. */
enum ica_status ica_optimistic_change(struct ica_collections *self, const char *id,
                                      int64_t revision, struct ica_change_maker *maker,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Store a grouping computed from the snapshot. Concurrent decisions are allowed unless they created
 * groups. Fails with ICA_ECONFLICT if they did, or if the groupings have changed. */
enum ica_status ica_grouping_put(struct ica_collections *collections,
                                 const struct ica_snapshot *snapshot,
                                 const struct ica_grouping *grouping, int64_t next_group,
                                 struct ica_error *err) ICA_MUST_CHECK;

#endif
