/* SPDX-License-Identifier: Apache-2.0 */
#include "program/reports.h"

#include "adapters/reports/csv/csv_report.h"
#include "adapters/reports/gallery/gallery_report.h"
#include "adapters/reports/json/json_report.h"

const struct ica_report *const ica_reports[] = {
    &ica_json_report,    &ica_ndjson_report, &ica_csv_report,      &ica_csv_excel_report,
    &ica_gallery_report, &ica_coco_report,   &ica_fiftyone_report, NULL,
};
