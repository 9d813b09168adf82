/* SPDX-License-Identifier: Apache-2.0 */
/* The background ("ground") for a transparent picture: white, unless that would hide the
 * picture. */
#ifndef ICA_DOMAIN_IMAGE_GROUND_H
#define ICA_DOMAIN_IMAGE_GROUND_H

#include <stddef.h>
#include <stdint.h>

/* Turn `n` pixels into RGB, in place. They come as four samples: red, green and blue as they look
 * on white, and how much of the ground shows through, 0 to 255. White art (logos, icons,
 * signatures) gets a dark ground; the choice rests on these pixels alone. */
void ica_ground_lay(uint8_t *samples, size_t n);

#endif
