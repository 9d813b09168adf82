/* SPDX-License-Identifier: Apache-2.0 */
/* The folders that images lie in as labels: how far the groups agree with them, and which images
 * are rather in the wrong folder. */
#ifndef ICA_APPLICATION_COLLECTIONS_DERIVED_FOLDER_LABELS_H
#define ICA_APPLICATION_COLLECTIONS_DERIVED_FOLDER_LABELS_H

#include "application/collections/collections.h"
#include "domain/agreement/agreement.h"
#include "domain/agreement/label_doubts.h"

/* Starts all zero. */
struct ica_folder_labels {
    size_t n_names;
    char **names;    /* owned: of the labels, "shoes" or "shop/shoes" */
    int64_t *labels; /* owned, per image of the snapshot: index of its name, or -1 */
    struct ica_agreement agreement;
    struct ica_label_doubts doubts; /* images are indices in the snapshot */
};

/* Label each image by the folder that it is in, directly, and compare that with a grouping of the
 * snapshot. `*out` is to be cleared whatever is returned. ICA_ECANCELLED, ICA_ENOMEM, and what the
 * store fails with. */
enum ica_status ica_folder_labels_find(struct ica_folder_labels *out,
                                       struct ica_collections *collections,
                                       const struct ica_snapshot *snapshot, size_t grouping,
                                       const struct ica_monitor *monitor,
                                       struct ica_error *err) ICA_MUST_CHECK;

void ica_folder_labels_clear(struct ica_folder_labels *labels);

#endif
