/* SPDX-License-Identifier: Apache-2.0 */
#include "application/collections/naming/group_merge.h"

#include "application/collections/optimistic_change.h"
#include "application/collections/update/grouping_steps.h"

/* `targets` has, per group id, the group that it joins, or ICA_NO_CLUSTER. Its members follow those
 * that are there. */
static enum ica_status store_merged(struct ica_collections *collections,
                                    const struct ica_snapshot *snapshot,
                                    struct ica_grouping grouping, const int64_t targets[],
                                    struct ica_scratch *memory, struct ica_error *err)
{
    struct ica_assignment *places =
        ica_scratch_array(memory, grouping.n_assignments, sizeof *places);
    struct ica_group_text *texts = ica_scratch_array(memory, grouping.n_texts, sizeof *texts);
    if (memory->failed) {
        return ica_error_nomem(err, "a grouping");
    }
    for (size_t i = 0; i < grouping.n_assignments; i++) {
        struct ica_assignment *place = &places[i];
        *place = grouping.assignments[i];
        if (place->group != ICA_NO_CLUSTER && targets[place->group] != ICA_NO_CLUSTER) {
            place->group = targets[place->group];
            place->position +=
                place->position == ICA_LAST_POSITION ? 0 : (uint32_t)grouping.n_assignments;
        }
    }
    size_t n_texts = 0;
    for (size_t i = 0; i < grouping.n_texts; i++) {
        if (targets[grouping.texts[i].group] == ICA_NO_CLUSTER) {
            texts[n_texts++] = grouping.texts[i];
        }
    }
    grouping.assignments = places;
    grouping.texts = texts;
    grouping.n_texts = n_texts;
    return ica_grouping_put(collections, snapshot, &grouping, snapshot->collection.next_group, err);
}

static enum ica_status merge_unedited(struct ica_collections *collections,
                                      const struct ica_snapshot *snapshot, size_t grouping,
                                      struct ica_group_merge merges[], size_t n,
                                      struct ica_error *err)
{
    struct ica_edited_groups edited = {0};
    size_t n_ids = (size_t)snapshot->collection.next_group;
    int64_t *targets = ica_scratch_array(&edited.memory, n_ids, sizeof *targets);
    enum ica_status status = targets ? ica_edited_groups_find(&edited, snapshot, grouping, err)
                                     : ica_error_nomem(err, "a grouping");
    for (size_t id = 0; id < n_ids && !status; id++) {
        targets[id] = ICA_NO_CLUSTER;
    }
    bool has_any = false;
    for (size_t i = 0; i < n && !status; i++) {
        if (!edited.is_edited[merges[i].from] && !edited.is_edited[merges[i].into]) {
            targets[merges[i].from] = merges[i].into;
            has_any = true;
        }
    }
    if (has_any) {
        status = store_merged(collections, snapshot, *edited.found, targets, &edited.memory, err);
    }
    for (size_t i = 0; i < n && !status; i++) {
        merges[i].is_done = targets[merges[i].from] != ICA_NO_CLUSTER;
    }
    ica_scratch_clear(&edited.memory);
    return status == ICA_ECONFLICT ? ICA_OK : status;
}

enum ica_status ica_groups_merge(struct ica_collections *collections, const char *id,
                                 int64_t grouping, struct ica_group_merge merges[], size_t n,
                                 struct ica_error *err)
{
    struct ica_snapshot *snapshot = NULL;
    enum ica_status status = ica_collections_snapshot(collections, id, &snapshot, err);
    size_t index = status ? SIZE_MAX : ica_snapshot_find_grouping(snapshot, grouping);
    if (index != SIZE_MAX) {
        status = merge_unedited(collections, snapshot, index, merges, n, err);
    }
    ica_snapshot_release(snapshot);
    return status;
}
