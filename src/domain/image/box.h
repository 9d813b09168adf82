/* SPDX-License-Identifier: Apache-2.0 */
/* Geometry of boxes in an image. */
#ifndef ICA_DOMAIN_IMAGE_BOX_H
#define ICA_DOMAIN_IMAGE_BOX_H

#include "domain/image/annotation.h"

/* The part of `box` that lies in the image; all zero if there is none, or a number is not finite.
 */
struct ica_box ica_box_clamp(struct ica_box box);

/* Whether two boxes mark the same thing: their intersection is over 0.3 of their union. */
bool ica_boxes_coincide(struct ica_box a, struct ica_box b);

/* Convert a box of the stored pixels to the upright image, and back. `orientation` is EXIF's. */
struct ica_box ica_box_to_upright(struct ica_box box, unsigned orientation);
struct ica_box ica_box_to_stored(struct ica_box box, unsigned orientation);

#endif
