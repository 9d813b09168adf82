/* SPDX-License-Identifier: Apache-2.0 */
/* What the classifier makes of a grouping by category, from its draft and its users' answers.
 * Hidden images take no part. */
#ifndef ICA_APPLICATION_COLLECTIONS_LEARNING_CLASS_STUDY_H
#define ICA_APPLICATION_COLLECTIONS_LEARNING_CLASS_STUDY_H

#include "application/collections/learning/learning_vectors.h"
#include "domain/agreement/classifier.h"

/* Starts all zero. */
struct ica_class_study {
    struct ica_lesson lesson;
    struct ica_guess *guesses; /* per row of the lesson */
    size_t *images;            /* per row: its index in the snapshot */
    /* Per class, ascending. Images that users put in no group form the class ICA_NO_CLUSTER. */
    int64_t *ids;
    struct ica_learning_vectors vectors;
    struct ica_scratch memory;
    bool has_turn;
};

/* `grouping` is one of the snapshot's, or a newer state of it. Clear `self` whatever is returned,
 * in the same thread: until then, the process makes no other large study. Fails like the store, or
 * with ICA_ECANCELLED. */
enum ica_status
ica_class_study_make(struct ica_class_study *self, struct ica_collections *collections,
                     const struct ica_snapshot *snapshot, const struct ica_grouping *grouping,
                     const struct ica_monitor *monitor, struct ica_error *err) ICA_MUST_CHECK;

/* Convert between the classifier's labels and the ids of groups. */
int64_t ica_class_study_group(const struct ica_class_study *self, int32_t label);
int32_t ica_class_study_label(const struct ica_class_study *self, int64_t group);

void ica_class_study_clear(struct ica_class_study *self);

#endif
