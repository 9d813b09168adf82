/* SPDX-License-Identifier: Apache-2.0 */
/* A sharpness measure, comparable only between copies of a picture at the same size. */
#ifndef ICA_DOMAIN_IMAGE_SHARPNESS_H
#define ICA_DOMAIN_IMAGE_SHARPNESS_H

#include "domain/image/pixels.h"

/* Mean squared difference between each RGB pixel's green and the mean of its four neighbours; 0 for
 * pictures with fewer than three pixels a side. */
double ica_sharpness(const struct ica_pixels *pixels);

#endif
