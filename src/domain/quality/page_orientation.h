/* SPDX-License-Identifier: Apache-2.0 */
/* Finds which way up a page of text is. Scanners do not record that, and to a model a turned page
 * is another kind of picture. */
#ifndef ICA_DOMAIN_QUALITY_PAGE_ORIENTATION_H
#define ICA_DOMAIN_QUALITY_PAGE_ORIENTATION_H

#include "domain/image/pixels.h"

/* `*orientation` is the picture's EXIF orientation. If that clearly leaves a page of text sideways
 * or upside down, replace it by the one that makes the page upright. Most photos are ruled out by a
 * thousand of their pixels. Fails with ICA_ENOMEM. */
enum ica_status ica_page_orientation(const struct ica_pixels *picture, unsigned *orientation,
                                     struct ica_error *err) ICA_MUST_CHECK;

#endif
