/* SPDX-License-Identifier: Apache-2.0 */
/* Optimistic concurrency: computes a change from a collection's current state, and stores it only
 * if the revision is still the same. */
#include "application/collections/optimistic_change.h"

#define MAX_ATTEMPTS 64 /* attempts on conflict, if the caller accepts any revision */

enum ica_status ica_optimistic_change(struct ica_collections *self, const char *id,
                                      int64_t revision, struct ica_change_maker *maker,
                                      struct ica_error *err)
{
    struct ica_collection_store *store = ica_collections_config(self)->store;
    enum ica_status status = ICA_ECONFLICT;
    for (int i = 0; i < MAX_ATTEMPTS && status == ICA_ECONFLICT; i++) {
        struct ica_collection_queries *queries;
        struct ica_collection_change change = {0};
        status = ica_collections_query(self, id, &queries, err);
        if (status) {
            return status;
        }
        int64_t expected = revision ? revision : queries->reader.collection.revision;
        status = maker->make(maker, queries, &change, err);
        ica_collection_queries_close(queries);
        if (!status) {
            status = store->ops->change(store, id, expected, &change, NULL, err);
        }
        if (maker->clear) {
            maker->clear(maker);
        }

        if (revision) {
            break;
        }
    }
    return status;
}

enum ica_status ica_grouping_put(struct ica_collections *collections,
                                 const struct ica_snapshot *snapshot,
                                 const struct ica_grouping *grouping, int64_t next_group,
                                 struct ica_error *err)
{
    struct ica_collection_store *store = ica_collections_config(collections)->store;
    const struct ica_collection *stored = &snapshot->collection;
    size_t old = ica_snapshot_find_grouping(snapshot, grouping->id);
    const struct ica_collection_change change = {
        .grouping = grouping,
        .next_group = next_group,
        .keeps_groups = ica_grouping_is_by_category(grouping->settings) && old != SIZE_MAX &&
                        !snapshot->groupings->items[old].is_due &&
                        next_group == stored->next_group};
    enum ica_status status = ICA_ECONFLICT;
    while (status == ICA_ECONFLICT) {
        struct ica_collection now;
        status = ica_collection_read(store, stored->id, &now, err);
        if (status) {
            return status;
        }
        if (now.groupings_revision != stored->groupings_revision ||
            now.next_group != stored->next_group) {
            return ica_error_set(err, ICA_ECONFLICT, "The groups were changed by another client.");
        }
        status = store->ops->change(store, stored->id, now.revision, &change, NULL, err);
    }
    return status;
}
