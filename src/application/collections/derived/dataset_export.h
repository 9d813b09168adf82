/* SPDX-License-Identifier: Apache-2.0 */
/* The corrected dataset of a collection, for the command line and the API. */
#ifndef ICA_APPLICATION_COLLECTIONS_DERIVED_DATASET_EXPORT_H
#define ICA_APPLICATION_COLLECTIONS_DERIVED_DATASET_EXPORT_H

#include "application/collections/collections.h"
#include "domain/dataset/dataset.h"
#include "ports/report.h"

/* Fill the all-zero `out` with corrected labels, near-duplicates, omissions and targets. It borrows
 * from the snapshot, and is to be cleared whatever is returned. ICA_ENOTFOUND (no such split or
 * grouping, or the query needs near-duplicates and the images cannot be compared), ICA_ECANCELLED,
 * ICA_ENOMEM, and what the store fails with. */
enum ica_status
ica_dataset_export_plan(struct ica_dataset *out, struct ica_collections *collections,
                        const struct ica_snapshot *snapshot, const struct ica_dataset_query *query,
                        const struct ica_monitor *monitor, struct ica_error *err) ICA_MUST_CHECK;

/* Append the query's samples to `out` with the COCO or FiftyOne report. A class has the same number
 * in every split. `folder` is the collection's, "" for uploads. Fails like the report. */
enum ica_status ica_dataset_export_report(const struct ica_dataset *dataset,
                                          const struct ica_dataset_query *query,
                                          const struct ica_report *report, const char *folder,
                                          struct ica_buffer *out,
                                          struct ica_error *err) ICA_MUST_CHECK;

#endif
