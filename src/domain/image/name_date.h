/* SPDX-License-Identifier: Apache-2.0 */
/* Dates in file names, as phones, messengers and screenshot tools write them. */
#ifndef ICA_DOMAIN_IMAGE_NAME_DATE_H
#define ICA_DOMAIN_IMAGE_NAME_DATE_H

#include "domain/image/image.h"

/* Give an image without a date the one in the last part of `path`, if there is one:
 * IMG-20220121-WA0004, Screenshot_20240501-102231, "2023-08-31 at 3.41.14 PM". */
void ica_photo_take_name_date(struct ica_image_info *info, const char *path);

#endif
