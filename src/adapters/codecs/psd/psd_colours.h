/* SPDX-License-Identifier: Apache-2.0 */
/* Conversions to sRGB that need no ICC profile: from linear light and from CIELAB. */
#ifndef ICA_ADAPTERS_CODECS_PSD_PSD_COLOURS_H
#define ICA_ADAPTERS_CODECS_PSD_PSD_COLOURS_H

#include <stdint.h>

#define ICA_PSD_CURVE_STEPS 4096

/* Lookup table of the sRGB transfer function, from black to white. */
struct ica_psd_curve {
    uint8_t levels[ICA_PSD_CURVE_STEPS + 1];
};

void ica_psd_curve_init(struct ica_psd_curve *curve);

/* Encode linear `light` (1 is white) as an sRGB level. */
uint8_t ica_psd_encode(const struct ica_psd_curve *curve, double light);

/* Turn a pixel from CIELAB (lightness; a and b around 128) to sRGB, in place. */
void ica_psd_lab_to_rgb(const struct ica_psd_curve *curve, uint8_t pixel[3]);

#endif
