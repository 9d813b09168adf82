/* SPDX-License-Identifier: Apache-2.0 */
/* The groupings of a collection. */
#include "application/collections/snapshot_change.h"

#include <string.h>

#include "application/collections/grouping_settings.h"

struct grouping_maker {
    struct ica_change_maker base;
    struct ica_grouping grouping;
    const char *name;
    const char *settings;
    int64_t id; /* 0 = a new one */
};

static enum ica_status make_grouping(struct ica_change_maker *base,
                                     const struct ica_snapshot *snapshot,
                                     struct ica_collection_change *change, struct ica_error *err)
{
    struct grouping_maker *maker = (struct grouping_maker *)base;
    size_t at = maker->id ? ica_snapshot_find_grouping(snapshot, maker->id) : SIZE_MAX;
    int64_t last =
        snapshot->groupings->n ? snapshot->groupings->items[snapshot->groupings->n - 1].id : 0;
    if (maker->id && at == SIZE_MAX) {
        return ica_error_set(err, ICA_ENOTFOUND, "There is no grouping %lld.",
                             (long long)maker->id);
    }
    maker->grouping =
        maker->id ? snapshot->groupings->items[at]
                  : (struct ica_grouping){
                        .id = last + 1, .name = "", .settings = "", .reason = "", .is_due = true};
    if (maker->name) {
        maker->grouping.name = maker->name;
    }
    if (maker->settings) {
        maker->grouping.is_due |= strcmp(maker->settings, maker->grouping.settings) != 0;
        maker->grouping.settings = maker->settings;
    }
    change->grouping = &maker->grouping;
    return ICA_OK;
}

enum ica_status ica_collections_put_grouping(struct ica_collections *self, const char *id,
                                             int64_t revision, int64_t *grouping, const char *name,
                                             const char *settings, struct ica_error *err)
{
    struct grouping_maker maker = {
        .base.make = make_grouping, .name = name, .settings = settings, .id = *grouping};
    struct ica_grouping_options options;
    enum ica_status status = name && *name ? ica_collection_name_check(name, err) : ICA_OK;
    if (!status && settings) {
        status = ica_grouping_settings_read(settings, &ica_collections_config(self)->grouping,
                                            &options, err);
    }
    if (!status) {
        status = ica_snapshot_change(self, id, revision, &maker.base, err);
    }
    *grouping = maker.grouping.id;
    return status;
}

struct removal {
    struct ica_change_maker base;
    int64_t grouping;
};

static enum ica_status make_removal(struct ica_change_maker *base,
                                    const struct ica_snapshot *snapshot,
                                    struct ica_collection_change *change, struct ica_error *err)
{
    const struct removal *removal = (const struct removal *)base;
    if (ica_snapshot_find_grouping(snapshot, removal->grouping) == SIZE_MAX ||
        removal->grouping == 0) {
        return ica_error_set(err, ICA_ENOTFOUND, "There is no grouping %lld.",
                             (long long)removal->grouping);
    }
    if (snapshot->groupings->n == 1) {
        return ica_error_set(err, ICA_EINVALID, "A collection keeps one grouping at least.");
    }
    change->removed_grouping = removal->grouping;
    return ICA_OK;
}

enum ica_status ica_collections_remove_grouping(struct ica_collections *self, const char *id,
                                                int64_t revision, int64_t grouping,
                                                struct ica_error *err)
{
    struct removal removal = {.base.make = make_removal, .grouping = grouping};
    return ica_snapshot_change(self, id, revision, &removal.base, err);
}
