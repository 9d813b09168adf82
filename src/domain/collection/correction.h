/* SPDX-License-Identifier: Apache-2.0 */
/* Manual corrections to the dates and places of photos. */
#ifndef ICA_DOMAIN_COLLECTION_CORRECTION_H
#define ICA_DOMAIN_COLLECTION_CORRECTION_H

#include "base/error.h"
#include "domain/collection/decision.h"

#define ICA_COORDINATES_SIZE 32

/* Apply the text of a date or place decision to a photo. A date is "1978", "1979-06", "1979-06-15"
 * (which keeps the time of day), "1979-06-15 14:30" or a shift such as "-1y2d3h4m5s". A place is
 * "38.71, -9.14". Returns false and changes nothing if the text is invalid, or shifts a photo
 * that has no full date. */
bool ica_correction_apply(enum ica_decision_kind kind, const char *text,
                          struct ica_image_info *info);

/* Fails with ICA_EINVALID unless the text is a date or shift in one of the forms above. */
enum ica_status ica_correction_check_date(const char *text, struct ica_error *err) ICA_MUST_CHECK;

/* Turn coordinates or the name of a town into the text of a decision. Names are not stored, because
 * later tables may resolve them differently. ICA_EINVALID. */
enum ica_status ica_correction_resolve_place(const char *text, char out[ICA_COORDINATES_SIZE],
                                             struct ica_error *err) ICA_MUST_CHECK;

#endif
