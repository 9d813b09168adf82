/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/codecs/psd/psd_colours.h"

#include <math.h>
#include <stddef.h>

void ica_psd_curve_init(struct ica_psd_curve *curve)
{
    for (size_t i = 0; i <= ICA_PSD_CURVE_STEPS; i++) {
        double light = (double)i / ICA_PSD_CURVE_STEPS;
        double level = light <= 0.0031308 ? 12.92 * light : 1.055 * pow(light, 1 / 2.4) - 0.055;
        curve->levels[i] = (uint8_t)lround(255 * level);
    }
}

uint8_t ica_psd_encode(const struct ica_psd_curve *curve, double light)
{
    double within = fmin(fmax(light, 0), 1); /* NaN becomes 0 */
    return curve->levels[(size_t)(within * ICA_PSD_CURVE_STEPS + 0.5)];
}

/* The inverse of CIELAB's f(t), a cube root that is linear near black (CIE 15). */
static double unroot(double f)
{
    return f > 6.0 / 29 ? f * f * f : 3 * (6.0 / 29) * (6.0 / 29) * (f - 4.0 / 29);
}

void ica_psd_lab_to_rgb(const struct ica_psd_curve *curve, uint8_t pixel[3])
{
    /* From XYZ, relative to the D50 white point, to linear sRGB (Bradford adaptation). */
    static const double matrix[3][3] = {
        {3.0217267, -1.6168667, -0.4048601},
        {-0.9437481, 1.9161415, 0.0276066},
        {0.0693711, -0.2289914, 1.1596203},
    };
    double y = (pixel[0] * 100 / 255.0 + 16) / 116;
    double x = unroot(y + (pixel[1] - 128) / 500.0);
    double z = unroot(y - (pixel[2] - 128) / 200.0);
    y = unroot(y);
    for (size_t i = 0; i < 3; i++) {
        pixel[i] = ica_psd_encode(curve, matrix[i][0] * x + matrix[i][1] * y + matrix[i][2] * z);
    }
}
