/* SPDX-License-Identifier: Apache-2.0 */
/* The images of a collection that a result has, with their groups and near-duplicates. */
#ifndef ICA_APPLICATION_COLLECTIONS_SHOWN_IMAGES_H
#define ICA_APPLICATION_COLLECTIONS_SHOWN_IMAGES_H

#include "application/collections/collection_result.h"
#include "application/collections/collection_run.h"
#include "application/sorting/learnt_classes.h"

/* The included images, each with a zero-based group label. */
struct ica_shown_images {
    int64_t *numbers; /* owned */
    int32_t *labels;  /* owned */
    int32_t *sets;    /* owned; near-duplicate set per image; NULL if not requested */
    size_t n;
    bool is_narrowed; /* there were images, and only the near-duplicates were kept */
};

/* Fill the all-zero `shown`, which is to be cleared whatever is returned. ICA_ECANCELLED,
 * ICA_ENOMEM, and what the store fails with. */
enum ica_status ica_shown_images_find(struct ica_shown_images *shown,
                                      struct ica_collections *collections,
                                      const struct ica_snapshot *snapshot,
                                      const struct ica_result_options *result_options,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Drop the images that the run lacks because they are not embedded yet. */
void ica_shown_images_match(struct ica_shown_images *shown, const struct ica_collection_run *run);

/* Like ica_snapshot_find_grouping(), but 0 prefers the newest grouping with `classes_from`. */
size_t ica_snapshot_find_classes(const struct ica_snapshot *snapshot, int64_t id);

/* ica_learnt_classes_learn() from the shown images, labelled with the names of their groups. A
 * server embeds none of them: it does without SigLIP until that has seen half of each group. */
enum ica_status ica_shown_images_learn(struct ica_learnt_classes *classes,
                                       struct ica_collections *collections,
                                       const struct ica_snapshot *snapshot,
                                       const struct ica_result_options *result_options,
                                       struct ica_writer *warnings,
                                       struct ica_error *err) ICA_MUST_CHECK;

void ica_shown_images_clear(struct ica_shown_images *shown);

#endif
