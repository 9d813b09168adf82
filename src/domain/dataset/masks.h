/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the segmentation masks among a dataset's images, by their paths: "train/masks/1.png" is
 * that of "train/images/1.jpg", and "1_mask.png" that of "1.jpg". */
#ifndef ICA_DOMAIN_DATASET_MASKS_H
#define ICA_DOMAIN_DATASET_MASKS_H

#include "domain/collection/collection.h"

#define ICA_NO_MASK SIZE_MAX

/* For each of the `n` images: the index of its photo if it is a mask, its own if that photo is
 * missing, and else ICA_NO_MASK. Owned; NULL when out of memory. */
size_t *ica_masks_find(const struct ica_collection_image images[], size_t n);

#endif
