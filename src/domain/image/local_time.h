/* SPDX-License-Identifier: Apache-2.0 */
/* The local time of a photo, from a date in UTC or from its file name. */
#ifndef ICA_DOMAIN_IMAGE_LOCAL_TIME_H
#define ICA_DOMAIN_IMAGE_LOCAL_TIME_H

#include <stdint.h>

#include "domain/image/image.h"

/* ---- Time zones ----
 * Dates in UTC, and their conversion to the time that the camera's clock showed. */

/* The date as seconds since the epoch, as if it were in UTC; false without a date. */
bool ica_photo_clock_s(const struct ica_image_info *info, int64_t *out);

/* The date's offset from UTC; false if it has none. */
bool ica_photo_offset_s(const struct ica_image_info *info, int32_t *out);

/* Replace the date by a moment in UTC. Moments before 1900, after 2199 and 0 are ignored. */
void ica_photo_set_moment(struct ica_image_info *info, enum ica_date_kind kind, int64_t moment_s);

/* Replace the date by the local time of a moment, in a zone that is `zone_s` ahead of UTC. False
 * outside the years 1900 to 2199. */
bool ica_photo_set_local_time(struct ica_image_info *info, int64_t moment_s, int64_t zone_s);

/* Convert a date in UTC to the time zone of an `earlier` date of the same photo. That zone is the
 * earlier date's offset or, without one, the difference of the two if it is that of a zone. */
void ica_photo_keep_local(struct ica_image_info *info, const struct ica_image_info *earlier);

/* ---- Dates in file names ---- */

/* Give an image without a date the one in the last part of `path`, if there is one:
 * IMG-20220121-WA0004, Screenshot_20240501-102231, "2023-08-31 at 3.41.14 PM". */
void ica_photo_take_name_date(struct ica_image_info *info, const char *path);

#endif
