/* SPDX-License-Identifier: Apache-2.0 */
/* The report ports in HTML. */
#ifndef ICA_ADAPTERS_REPORTS_GALLERY_GALLERY_REPORT_H
#define ICA_ADAPTERS_REPORTS_GALLERY_GALLERY_REPORT_H

#include "ports/report.h"

/* ---- Groups (gallery_report.c) ---- */

/* The report port as a gallery: one HTML file with embedded thumbnails and a viewer, which works
 * offline. */

extern const struct ica_report ica_gallery_report; /* "html" */

/* ---- A gallery to send (photo_page.c) ---- */

enum ica_status ica_photo_page_write(const struct ica_photo_page *photos, struct ica_buffer *out,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* ---- Search results (gallery_search_report.c) ---- */

/* The search report port as a page of its own: one file, opens without a network. */

extern const struct ica_search_report ica_gallery_search_report; /* "html" */

#endif
