/* SPDX-License-Identifier: Apache-2.0 */
/* Tells colour variants of one picture apart, which miniatures are too grey for. */
#ifndef ICA_DOMAIN_IMAGE_COLOUR_GRID_H
#define ICA_DOMAIN_IMAGE_COLOUR_GRID_H

#include "domain/image/pixels.h"

#define ICA_COLOUR_GRID_SIDE   16
#define ICA_COLOUR_GRID_PIXELS 128 /* a picture with sides of this length suffices */

/* Mean RGB values. Has no padding, so that it can be stored. */
struct ica_colour_grid {
    uint8_t cells[ICA_COLOUR_GRID_SIDE][ICA_COLOUR_GRID_SIDE][3];
};

/* `pixels` are RGB, and not empty. */
struct ica_colour_grid ica_colour_grid_of(const struct ica_pixels *pixels);

/* Whether no cell differs in colour by more than resizing and compression explain. */
bool ica_same_colours(const struct ica_colour_grid *a, const struct ica_colour_grid *b);

/* Whether a part differs in a way that not even mirroring, a slight crop and a change of exposure
 * explain. */
bool ica_is_recoloured(const struct ica_colour_grid *a, const struct ica_colour_grid *b);

#endif
