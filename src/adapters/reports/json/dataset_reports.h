/* SPDX-License-Identifier: Apache-2.0 */
/* The report port in the forms that tools for training data read: groups are classes. */
#ifndef ICA_ADAPTERS_REPORTS_JSON_DATASET_REPORTS_H
#define ICA_ADAPTERS_REPORTS_JSON_DATASET_REPORTS_H

#include "ports/report.h"

/* "coco" (cocodataset.org/#format-data): each image has one annotation, of its group, with the
 * whole image for its box. */
extern const struct ica_report ica_coco_report;

/* "fiftyone": the labels.json of a FiftyOneImageClassificationDataset; images are called by their
 * paths without the suffix. */
extern const struct ica_report ica_fiftyone_report;

#endif
