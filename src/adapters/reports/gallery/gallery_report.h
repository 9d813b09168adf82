/* SPDX-License-Identifier: Apache-2.0 */
/* The report port as a gallery: one HTML file with embedded thumbnails and no scripts, which works
 * offline. */
#ifndef ICA_ADAPTERS_REPORTS_GALLERY_GALLERY_REPORT_H
#define ICA_ADAPTERS_REPORTS_GALLERY_GALLERY_REPORT_H

#include "ports/report.h"

extern const struct ica_report ica_gallery_report; /* "html" */

#endif
