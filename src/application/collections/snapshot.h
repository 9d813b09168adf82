/* SPDX-License-Identifier: Apache-2.0 */
/* A collection as it is at one revision, in memory: what answers are made of. Never changes; the
 * next revision is another snapshot, which shares with this one what is still the same. */
#ifndef ICA_APPLICATION_COLLECTIONS_SNAPSHOT_H
#define ICA_APPLICATION_COLLECTIONS_SNAPSHOT_H

#include <stdatomic.h>
#include <stdbool.h>
#include <stddef.h>

#include "domain/collection/collection.h"
#include "domain/collection/decided_groups.h"
#include "ports/collection_store.h"

struct ica_snapshot_images {
    atomic_size_t n_users;
    int64_t revision;
    size_t n;
    size_t capacity;
    struct ica_collection_image *items; /* owned with their texts; ascending by number */
    int64_t *numbers;                   /* owned: those of the items */
    bool has_all;
};

struct ica_snapshot_groupings {
    atomic_size_t n_users;
    int64_t revision;
    size_t n;
    size_t capacity;
    struct ica_grouping *items; /* owned with all that is in them; by id */
};

struct ica_snapshot_decisions {
    atomic_size_t n_users;
    int64_t revision;
    size_t n;
    size_t capacity;
    struct ica_decision *items; /* likewise; by number */
};

struct ica_snapshot {
    atomic_size_t n_users;
    struct ica_collection collection;
    struct ica_snapshot_images *images;
    struct ica_snapshot_groupings *groupings;
    struct ica_snapshot_decisions *decisions;
    struct ica_decided_groups *groups; /* owned; per grouping */
};

/* A collection without what is in it. ICA_ENOTFOUND, and what the store fails with. */
enum ica_status ica_collection_read(struct ica_collection_store *store, const char *id,
                                    struct ica_collection *out,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* The images of a collection that users see, or with `all` also those whose files are gone and what
 * is no image. Whether `model` has seen them is said (NULL: any). `*out` is to be released whatever
 * is returned. Fails like the store. */
enum ica_status ica_snapshot_images_load(struct ica_snapshot_images **out,
                                         struct ica_collection_store *store, const char *id,
                                         const struct ica_model *model, bool all,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* Accepts NULL. */
void ica_snapshot_images_release(struct ica_snapshot_images *images);

/* Load the collection `id`; what an older snapshot of it (or NULL) has that is still the same is
 * shared. `*out` is to be released. ICA_ENOTFOUND, and what the store fails with. */
enum ica_status ica_snapshot_load(struct ica_snapshot **out, struct ica_collection_store *store,
                                  const char *id, const struct ica_snapshot *older,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* One more user; returns the snapshot. */
struct ica_snapshot *ica_snapshot_keep(struct ica_snapshot *snapshot);

/* The last user frees it. Accepts NULL. */
void ica_snapshot_release(struct ica_snapshot *snapshot);

/* The index of the grouping `id`, or of the first one for 0. SIZE_MAX if there is none. */
size_t ica_snapshot_find_grouping(const struct ica_snapshot *snapshot, int64_t id);

/* The index of an image, or SIZE_MAX. */
size_t ica_snapshot_find_image(const struct ica_snapshot *snapshot, int64_t number);

/* What the program says of a group; NULL if nothing. */
const struct ica_group_text *ica_snapshot_group_text(const struct ica_snapshot *snapshot,
                                                     size_t grouping,
                                                     const struct ica_decided_group *group);

/* What a group is called: by its user, or else by the program; "" if by neither. */
const char *ica_snapshot_group_name(const struct ica_snapshot *snapshot, size_t grouping,
                                    const struct ica_decided_group *group);

#endif
