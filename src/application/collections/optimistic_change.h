/* SPDX-License-Identifier: Apache-2.0 */
/* Changing a collection by what it is now: what somebody else has changed meanwhile is never
 * overwritten. */
#ifndef ICA_APPLICATION_COLLECTIONS_OPTIMISTIC_CHANGE_H
#define ICA_APPLICATION_COLLECTIONS_OPTIMISTIC_CHANGE_H

#include "application/collections/collections.h"

/* The first member of what makes a change. */
struct ica_change_maker {
    /* Fill the all-zero change, which may borrow from the maker. Called again if
     * the collection has changed. */
    enum ica_status (*make)(struct ica_change_maker *maker, struct ica_collection_queries *queries,
                            struct ica_collection_change *change, struct ica_error *err);
    void (*clear)(struct ica_change_maker *maker); /* after each call of make; may be NULL */
};

/* Make a change of the collection `id` as it is now, or fail with ICA_ECONFLICT if it has not the
 * `revision` that the caller saw (0: any). Fails like the maker and the store. */
enum ica_status ica_optimistic_change(struct ica_collections *self, const char *id,
                                      int64_t revision, struct ica_change_maker *maker,
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
