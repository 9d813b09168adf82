/* SPDX-License-Identifier: Apache-2.0 */
#include "application/collections/snapshot_change.h"

#define MAX_ATTEMPTS 8 /* at a change that nobody demanded to be of one revision */

enum ica_status ica_snapshot_change(struct ica_collections *self, const char *id, int64_t revision,
                                    struct ica_change_maker *maker, struct ica_error *err)
{
    struct ica_collection_store *store = ica_collections_config(self)->store;
    enum ica_status status = ICA_ECONFLICT;
    for (int i = 0; i < MAX_ATTEMPTS && status == ICA_ECONFLICT; i++) {
        struct ica_snapshot *snapshot;
        struct ica_collection_change change = {0};
        status = ica_collections_snapshot(self, id, &snapshot, err);
        if (status) {
            return status;
        }
        status = maker->make(maker, snapshot, &change, err);
        if (!status) {
            status = store->ops->change(
                store, id, revision ? revision : snapshot->collection.revision, &change, NULL, err);
        }
        if (maker->clear) {
            maker->clear(maker);
        }
        ica_snapshot_release(snapshot);
        if (revision) {
            break;
        }
    }
    return status;
}
