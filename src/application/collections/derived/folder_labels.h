/* SPDX-License-Identifier: Apache-2.0 */
/* Treats folders as class labels: measures how well the groups agree with them, and finds likely
 * label errors, which the API calls `doubts`. */
#ifndef ICA_APPLICATION_COLLECTIONS_DERIVED_FOLDER_LABELS_H
#define ICA_APPLICATION_COLLECTIONS_DERIVED_FOLDER_LABELS_H

#include "application/collections/collections.h"
#include "domain/agreement/agreement.h"
#include "domain/agreement/label_errors.h"
#include "domain/dataset/dataset.h"

/* Starts all zero. */
struct ica_folder_labels {
    struct ica_dataset dataset; /* a sample per image of the snapshot */
    struct ica_classes classes; /* the classes that the folders give, before corrections */
    int64_t *labels;            /* owned, per image: the index of its folder's class, or -1 */
    struct ica_agreement agreement;
    struct ica_label_errors doubts; /* the suspects; images are indices in the snapshot */
};

/* The snapshot as a dataset, which borrows from it. If the folders are no classes, the newest
 * imported grouping gives the labels. Clear `*out` whatever is returned. ICA_ENOMEM. */
enum ica_status ica_labelled_dataset_make(struct ica_dataset *out,
                                          const struct ica_snapshot *snapshot,
                                          struct ica_error *err) ICA_MUST_CHECK;

/* Compare the folders' classes with a grouping of the snapshot. Label errors ignore corrections, so
 * the list stays the same during a review. `*out` is to be cleared whatever is returned.
 * ICA_ECANCELLED, ICA_ENOMEM, and what the store fails with. */
enum ica_status ica_folder_labels_find(struct ica_folder_labels *out,
                                       struct ica_collections *collections,
                                       const struct ica_snapshot *snapshot, size_t grouping,
                                       const struct ica_monitor *monitor,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Only the dataset with its corrected labels, which borrows from the snapshot. Fails like
 * ica_folder_labels_find(). */
enum ica_status ica_corrected_labels_find(struct ica_dataset *out,
                                          struct ica_collections *collections,
                                          const struct ica_snapshot *snapshot,
                                          const struct ica_monitor *monitor,
                                          struct ica_error *err) ICA_MUST_CHECK;

#define ICA_MAX_CLASS_EXAMPLES 5

struct ica_class_examples {
    size_t n;
    struct ica_class_example {
        size_t image; /* index in the snapshot */
        double similarity;
    } items[ICA_MAX_CLASS_EXAMPLES]; /* the most typical first */
};

/* For each of `labels->classes`, the images nearest to its mean, leaving out those that are
 * suspected, relabelled or omitted. The caller frees `*out`. Fails like ica_collections_vectors().
 */
enum ica_status ica_class_examples_find(struct ica_class_examples **out,
                                        const struct ica_folder_labels *labels,
                                        struct ica_collections *collections,
                                        const struct ica_snapshot *snapshot,
                                        struct ica_error *err) ICA_MUST_CHECK;

void ica_folder_labels_clear(struct ica_folder_labels *labels);

/* ica_label_errors_find() on both models' embeddings, with a label per image of the snapshot.
 * Hidden and unembedded images are ignored. `out` starts all zero. Also fails like the store. */
enum ica_status ica_labels_judge(struct ica_label_errors *out, const int64_t given[],
                                 struct ica_collections *collections,
                                 const struct ica_snapshot *snapshot,
                                 const struct ica_monitor *monitor,
                                 struct ica_error *err) ICA_MUST_CHECK;

#endif
