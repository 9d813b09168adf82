/* SPDX-License-Identifier: Apache-2.0 */
/* The classes of a dataset: their numbers and their folders. */
#ifndef ICA_DOMAIN_DATASET_CLASSES_H
#define ICA_DOMAIN_DATASET_CLASSES_H

#include "domain/dataset/dataset.h"

/* Starts all zero. */
struct ica_classes {
    size_t n;
    const char **names; /* sorted; the array is owned, the names are borrowed from the samples */
};

enum ica_class_source {
    ICA_CLASSES_ORIGINAL, /* the folders of all images */
    ICA_CLASSES_KEPT,     /* the corrected labels of the images that are not omitted */
    ICA_CLASSES_ALL,      /* both */
};

/* ICA_ENOMEM. */
enum ica_status ica_classes_find(struct ica_classes *out, const struct ica_dataset *dataset,
                                 enum ica_class_source source,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* The index of the class, or -1. */
int64_t ica_class_number(const struct ica_classes *classes, const char *name);

void ica_classes_clear(struct ica_classes *classes);

/* Give each sample that is not omitted a `target`, "SPLIT/CLASS/FILE". It is unique and valid on
 * any file system, and cannot leave the folder that it is written to. ICA_ENOMEM. */
enum ica_status ica_dataset_name_targets(struct ica_dataset *dataset,
                                         struct ica_error *err) ICA_MUST_CHECK;

#endif
