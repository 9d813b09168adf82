/* SPDX-License-Identifier: Apache-2.0 */
/* Contact sheets of a result's groups, for a vision-language model and for people. */
#ifndef ICA_APPLICATION_DESCRIBING_GROUP_SHEETS_H
#define ICA_APPLICATION_DESCRIBING_GROUP_SHEETS_H

#include "base/parallel.h"
#include "domain/image/contact_sheet.h"
#include "domain/result.h"
#include "ports/pictures.h"

#define ICA_SHEET_ROWS 20 /* more would leave the images under 140 pixels wide */

/* Fill a row with the most typical image of cluster `c`, and others spread from there to its edge.
 * Near-duplicates and files that are gone give way to the next image. `*failure` says why the row
 * is empty, if it is. Fails only where ica_pictures_must_stop(). */
enum ica_status ica_sheet_show_group(struct ica_contact_sheet *sheet, size_t row,
                                     struct ica_pictures *pictures,
                                     const struct ica_clustering *clustering, size_t c,
                                     struct ica_error *failure,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Put the sheets of all groups, and last one of random images, below each other into the empty
 * `out`. A row has its group's number. Ungrouped images are only on the last sheet. ICA_ETOOLARGE
 * (too many groups for one picture), ICA_ECANCELLED, or fails as above. */
enum ica_status ica_result_draw_sheets(const struct ica_result *result,
                                       struct ica_pictures *pictures,
                                       const struct ica_monitor *monitor, struct ica_pixels *out,
                                       struct ica_error *err) ICA_MUST_CHECK;

#endif
