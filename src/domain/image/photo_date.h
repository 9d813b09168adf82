/* SPDX-License-Identifier: Apache-2.0 */
/* Partial dates, of which only the year or the month is known. In `taken_at` the unknown parts are
 * zero: "1979:06:00 00:00:00". Code that needs a point in time gets the start of the period. */
#ifndef ICA_DOMAIN_IMAGE_PHOTO_DATE_H
#define ICA_DOMAIN_IMAGE_PHOTO_DATE_H

#include "domain/image/image.h"

enum ica_date_precision { ICA_PRECISION_FULL, ICA_PRECISION_MONTH, ICA_PRECISION_YEAR };

/* An empty text counts as full. */
enum ica_date_precision ica_date_precision(const char *taken_at);

/* Returns "month" or "year", or NULL unless the date is partial. */
const char *ica_date_precision_name(const char *taken_at);

/* How many characters of a date are known at this precision. */
int ica_date_length(enum ica_date_precision precision);

/* Whether `partial` is a partial date whose period includes `other`. */
bool ica_date_includes(const char *partial, const char *other);

/* Most programs demand a full date, so people enter midnight on the first of the month or year.
 * This turns such a date into a partial one. */
void ica_photo_recognise_placeholder(struct ica_image_info *info);

#endif
