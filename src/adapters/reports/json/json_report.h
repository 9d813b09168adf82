/* SPDX-License-Identifier: Apache-2.0 */
/* The report ports in JSON. */
#ifndef ICA_ADAPTERS_REPORTS_JSON_JSON_REPORT_H
#define ICA_ADAPTERS_REPORTS_JSON_JSON_REPORT_H

#include "ports/report.h"

/* ---- Groups (json_report.c) ---- */

/* The report port in JSON: the API's document, and one line per image. */

extern const struct ica_report ica_json_report;   /* "json" */
extern const struct ica_report ica_ndjson_report; /* "ndjson" */

/* ---- Search results (json_search_report.c) ---- */

/* The search report port in JSON: the API's document, and one line per image. */

extern const struct ica_search_report ica_json_search_report;   /* "json" */
extern const struct ica_search_report ica_ndjson_search_report; /* "ndjson" */

/* ---- Datasets (dataset_reports.c) ---- */

/* The report port in the forms that tools for training data read: groups are classes. */

/* "coco" (cocodataset.org/#format-data): each image has one annotation, of its group, with the
 * whole image for its box. */
extern const struct ica_report ica_coco_report;

/* "fiftyone": the labels.json of a FiftyOneImageClassificationDataset; images are called by their
 * paths without the suffix. */
extern const struct ica_report ica_fiftyone_report;

#endif
