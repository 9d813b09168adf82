/* SPDX-License-Identifier: Apache-2.0 */
/* Colour spaces given as CICP code points (ITU-T H.273) instead of an ICC profile. */
#ifndef ICA_DOMAIN_IMAGE_CICP_PROFILE_H
#define ICA_DOMAIN_IMAGE_CICP_PROFILE_H

#include <stdint.h>

#define ICA_NUMBERED_PROFILE_STEPS 1024u
#define ICA_NUMBERED_PROFILE_BYTES (276u + 2u * ICA_NUMBERED_PROFILE_STEPS)

/* Write an ICC profile for RGB of these colour primaries and transfer characteristics. High dynamic
 * range (PQ, HLG) is tone-mapped for an ordinary screen: levels up to diffuse white stay nearly
 * unchanged, and highlights are compressed. False, and nothing written, if sRGB is near enough or
 * the numbers are unknown. */
bool ica_numbered_profile(unsigned primaries, unsigned transfer,
                          uint8_t icc[ICA_NUMBERED_PROFILE_BYTES]);

#endif
