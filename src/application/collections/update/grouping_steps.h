/* SPDX-License-Identifier: Apache-2.0 */
/* How each kind of grouping follows the images of its collection. grouping_update.c chooses among
 * these steps. */
#ifndef ICA_APPLICATION_COLLECTIONS_UPDATE_GROUPING_STEPS_H
#define ICA_APPLICATION_COLLECTIONS_UPDATE_GROUPING_STEPS_H

#include "application/collections/collection_run.h"
#include "application/collections/collections.h"
#include "application/collections/snapshot.h"

/* ---- Choice of model (grouping_model.c) ----
 * The model whose embeddings a grouping uses: the one that its settings name, else the engine's. */

/* Open the same collections with that model as the engine's, to be closed, after embedding the
 * images of `id` that it lacks. A model that is not installed here is replaced by the engine's,
 * with a warning. Fails like ica_second_embedding_run(). */
enum ica_status ica_grouping_model_open(struct ica_collections **out,
                                        struct ica_collections *collections, const char *id,
                                        int64_t grouping, const struct ica_monitor *monitor,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* ---- Growth (grouping_growth.c) ----
 * Growth is incremental clustering: it adds new images to an existing grouping
 * (domain/clustering/growth/growth.h). */

/* Assign the images that the snapshot's grouping at that index lacks; nothing is written if there
 * are none. Other images move only into a new group, and only from none or a broad one. Fails like
 * a run, and like ica_grouping_put(). */
enum ica_status ica_grouping_grow(struct ica_collections *collections,
                                  const struct ica_snapshot *snapshot, size_t grouping,
                                  const struct ica_monitor *monitor,
                                  struct ica_error *err) ICA_MUST_CHECK;

#define ICA_GROUPING_ATTEMPTS 8 /* when concurrent edits cause a conflict */

/* Whether it was sorted by names before format 14. Such a grouping is never regrouped unasked. */
bool ica_grouping_lacks_keys(const struct ica_grouping *grouping);

/* ---- Groupings by event ----
 * How a grouping by events follows its collection. One new photo can join two days into a trip, so
 * the events are found again whenever the dates change, and the old groups are carried over. */

/* A hash of the embedded images' dates, positions and cameras; never 0. */
int64_t ica_captures_stamp(const struct ica_snapshot_images *images);

/* ---- Edited groups (edited_groups.c) ----
 * A group that a user has named, filled, described, pinned, hidden or given a cover is theirs. When
 * the groups are found again unasked, it keeps all its members, and gains the new images that fit.
 */

/* Starts all zero. */
struct ica_edited_groups {
    const struct ica_grouping *found;
    const struct ica_decided_groups *decided;
    bool is_by_event;
    size_t n;
    bool *is_edited;    /* per group id */
    bool *is_moved;     /* per image of the snapshot: a user has put it where it is */
    bool *is_corrected; /* per image: a user has changed its date or place */
    /* Set by ica_edited_groups_keep(): */
    int64_t *kept;             /* per row without a cluster: its group, or ICA_NO_CLUSTER */
    bool *is_kept;             /* per group id: some row has it in `kept` */
    struct ica_scratch memory; /* to be cleared by the caller */
};

/* Find those of the snapshot's grouping of that index. ICA_ENOMEM. */
enum ica_status ica_edited_groups_find(struct ica_edited_groups *self,
                                       const struct ica_snapshot *snapshot, size_t grouping,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* A row of the run was found in old_ids[row], and now has labels[row], which is ICA_NOISE or below
 * `n_labels`. Rows that must not follow their cluster become ICA_NOISE, and no other row keeps the
 * id of an edited group. Fails like the store. */
enum ica_status ica_edited_groups_keep(struct ica_edited_groups *self,
                                       const struct ica_collection_run *run, int64_t old_ids[],
                                       int32_t labels[], size_t n_labels,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* ---- Groupings by category (grouping_classes.c) ----
 * Their draft comes from the names of the categories, or from another grouping. The classifier
 * revises it whenever the images or the users' answers change. */

/* A hash of the embedded images. */
uint32_t ica_images_stamp(const struct ica_snapshot_images *images);

bool ica_classes_have_new_answers(const struct ica_snapshot *snapshot,
                                  const struct ica_grouping *grouping);

struct ica_class_sorting {
    struct ica_collections *collections;
    const struct ica_snapshot *snapshot;
    size_t grouping; /* index in the snapshot */
    const struct ica_monitor *monitor;
    struct ica_grouping out; /* the stored grouping, or one that was just sorted by names */
    int64_t next_group;
    const bool *is_edited;        /* per id, whether a user edited the group; NULL: all */
    struct ica_assignment *moved; /* gets the images that move; NULL, or with room for all */
    size_t n_moved;
};

/* Give `out`, which has `classes_from`, its first classes. Its arrays then belong to `memory`.
 * Fails like ica_corrected_labels_find(). */
enum ica_status ica_classes_draft(struct ica_class_sorting *sorting, struct ica_scratch *memory,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* In classes that began as a dataset's labels, give new images their labels too; a new label starts
 * a class. Otherwise like ica_classes_draft(). */
enum ica_status ica_classes_draft_new_images(struct ica_class_sorting *sorting,
                                             struct ica_scratch *memory,
                                             struct ica_error *err) ICA_MUST_CHECK;

/* Revise `out` and store it; its arrays are invalid afterwards. Fails like ica_grouping_put(). */
enum ica_status ica_classes_sort(struct ica_class_sorting *self,
                                 struct ica_error *err) ICA_MUST_CHECK;

#endif
