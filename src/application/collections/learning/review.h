/* SPDX-License-Identifier: Apache-2.0 */
/* Use case: the questions that finish a grouping by category (docs/review.md). */
#ifndef ICA_APPLICATION_COLLECTIONS_LEARNING_REVIEW_H
#define ICA_APPLICATION_COLLECTIONS_LEARNING_REVIEW_H

#include "application/collections/learning/class_study.h"
#include "domain/agreement/questions.h"
#include "domain/collection/classes.h"

struct ica_review_query {
    int64_t grouping; /* an id; 0: the first if it has classes, and else the newest classes */
    int64_t group;    /* ask only about this class's members; ICA_NO_CLUSTER: about any image */
    size_t limit;
    const struct ica_monitor *monitor;
};

struct ica_class_pair {
    int64_t groups[2];
    double likeness;
};

/* Starts all zero. Clearing `study` frees all of it. */
struct ica_review {
    const struct ica_snapshot *snapshot;
    int64_t grouping;
    struct ica_class_study study; /* its guesses have the labels that are shown */
    struct ica_questions questions;
    size_t
        n_doubted; /* so many questions, the first ones, are about images that a user has doubted */
    struct ica_class *classes; /* without the hidden ones */
    size_t n_classes;
    struct ica_class_pair *pairs; /* classes that may be the same, the likeliest first */
    size_t n_pairs;
    int64_t other; /* the category "Other photos", or ICA_NO_CLUSTER */
    size_t n_confirmed;
    size_t n_unsorted;
    bool has_estimate; /* there are enough answers to trust the number of errors */
};

/* Fails with ICA_ENOTFOUND, ICA_EINVALID (it is not by category), or like ica_class_study_make().
 */
enum ica_status ica_review_make(struct ica_review *self, struct ica_collections *collections,
                                const struct ica_snapshot *snapshot,
                                const struct ica_review_query *query,
                                struct ica_error *err) ICA_MUST_CHECK;

/* The number of the image in a row of the study. */
int64_t ica_review_image(const struct ica_review *self, size_t row);

/* The counts and examples of a class; all zero if it is empty. */
struct ica_class_survey ica_review_survey(const struct ica_review *self, int64_t group);

struct ica_review_part {
    int64_t *images; /* numbers, the most typical first */
    size_t n;
};

/* Propose new classes: the two branches of the query's group, of which the second can be split off,
 * or without a group the clusters of the images that fit no class. Fails like ica_clustering_run().
 */
enum ica_status ica_review_divide(struct ica_review *self, struct ica_collections *collections,
                                  const struct ica_review_query *query,
                                  struct ica_review_part **parts, size_t *n_parts,
                                  struct ica_error *err) ICA_MUST_CHECK;

#endif
