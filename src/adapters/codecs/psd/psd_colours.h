/* SPDX-License-Identifier: Apache-2.0 */
/* Colours that no profile describes. */
#ifndef ICA_ADAPTERS_CODECS_PSD_PSD_COLOURS_H
#define ICA_ADAPTERS_CODECS_PSD_PSD_COLOURS_H

#include <stdint.h>

#define ICA_PSD_CURVE_STEPS 4096

/* How sRGB encodes light, from none to white. */
struct ica_psd_curve {
    uint8_t levels[ICA_PSD_CURVE_STEPS + 1];
};

void ica_psd_curve_init(struct ica_psd_curve *curve);

/* The level of some light; 1 is white. */
uint8_t ica_psd_encode(const struct ica_psd_curve *curve, double light);

/* Turn a pixel from CIELAB (lightness; a and b around 128) to sRGB, in place. */
void ica_psd_lab_to_rgb(const struct ica_psd_curve *curve, uint8_t pixel[3]);

#endif
