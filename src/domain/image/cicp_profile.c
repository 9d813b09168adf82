/* SPDX-License-Identifier: Apache-2.0 */
/* Builds a minimal ICC profile from CICP code points: three colorants and one curve (ICC.1, 8.3.3).
 * Light is measured relative to diffuse ("paper") white, which ITU-R BT.2408 puts at 203 cd/m2. */
#include "domain/image/cicp_profile.h"

#include <math.h>
#include <stddef.h>
#include <string.h>

#define HEADER_BYTES 128
#define TAGS         6
#define TABLE_BYTES  (4 + TAGS * 12)
#define COLOUR_BYTES 20
#define CURVE_OFFSET (HEADER_BYTES + TABLE_BYTES + 3 * COLOUR_BYTES)
#define CURVE_HEADER 12
#define CURVE_BYTES  (CURVE_HEADER + 2 * ICA_NUMBERED_PROFILE_STEPS)

#define PAPER_WHITE 203.0  /* cd/m2 */
#define PEAK        1000.0 /* cd/m2; brighter light is clipped */
#define KNEE        0.3    /* tone mapping starts at this fraction of PAPER_WHITE */

static_assert(CURVE_OFFSET + CURVE_BYTES == ICA_NUMBERED_PROFILE_BYTES, "size of the profile");

enum primaries {
    BT_2020 = 9,
    DCI_P3 = 11,
    DISPLAY_P3 = 12,
};

enum transfer {
    LINEAR = 8,
    PQ = 16,
    HLG = 18,
};

/* Red, green and blue as X, Y, Z in 1/65536, adapted to D50 (Bradford). */
struct colorants {
    int32_t xyz[3][3];
};
static const struct colorants bt_709 = {
    {{28576, 14581, 912}, {25239, 46983, 6361}, {9375, 3972, 46787}}};
static const struct colorants bt_2020 = {
    {{44137, 18287, -127}, {10857, 44259, 1965}, {8195, 2989, 52222}}};
static const struct colorants p3 = {
    {{33759, 15807, -69}, {19135, 45367, 2745}, {10296, 4363, 51385}}};

/* SMPTE ST 2084: cd/m2 of a signal. */
static double pq_to_linear(double signal)
{
    const double m1 = 2610.0 / 16384;
    const double m2 = 2523.0 / 32;
    const double c1 = 3424.0 / 4096;
    const double c2 = 2413.0 / 128;
    const double c3 = 2392.0 / 128;
    double power = pow(signal, 1 / m2);
    return 10000 * pow(fmax(power - c1, 0) / (c2 - c3 * power), 1 / m1);
}

/* ITU-R BT.2100: cd/m2 of a signal on a screen of PEAK cd/m2. */
static double hlg_to_linear(double signal)
{
    const double a = 0.17883277;
    const double b = 1 - 4 * a;
    const double c = 0.5 - a * log(4 * a);
    double scene = signal <= 0.5 ? signal * signal / 3 : (exp((signal - c) / a) + b) / 12;
    return PEAK * pow(scene, 1.2);
}

static double srgb_to_linear(double signal)
{
    return signal <= 0.04045 ? signal / 12.92 : pow((signal + 0.055) / 1.055, 2.4);
}

/* Straight up to the knee, then a shoulder (Reinhard's) that reaches 1 at PEAK. */
static double tone_map(double light)
{
    double range = (PEAK / PAPER_WHITE - KNEE) / (1 - KNEE);
    double above = (light / PAPER_WHITE - KNEE) / (1 - KNEE);
    if (above <= 0) {
        return light / PAPER_WHITE;
    }
    return KNEE + (1 - KNEE) * fmin(above * (1 + above / (range * range)) / (1 + above), 1);
}

static double shown_light(unsigned transfer, double signal)
{
    switch (transfer) {
    case LINEAR:
        return signal;
    case PQ:
        return tone_map(pq_to_linear(signal));
    case HLG:
        return tone_map(hlg_to_linear(signal));
    default:
        return srgb_to_linear(signal);
    }
}

static void put_be(uint8_t *to, uint32_t value, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        to[i] = (uint8_t)(value >> (8 * (count - 1 - i)));
    }
}

/* Entry `i` of the table of tags. */
static void put_tag(uint8_t *icc, size_t i, const char *name, uint32_t offset, uint32_t size)
{
    uint8_t *tag = icc + HEADER_BYTES + 4 + i * 12;
    memcpy(tag, name, 4);
    put_be(tag + 4, offset, 4);
    put_be(tag + 8, size, 4);
}

static void put_header(uint8_t *icc)
{
    memset(icc, 0, CURVE_OFFSET + CURVE_HEADER);
    put_be(icc, ICA_NUMBERED_PROFILE_BYTES, 4);
    put_be(icc + 8, 0x02400000, 4); /* version 2.4 */
    memcpy(icc + 12, "mntrRGB XYZ ", 12);
    memcpy(icc + 36, "acsp", 4);
    put_be(icc + 68, 0xf6d6, 4); /* D50 */
    put_be(icc + 72, 0x10000, 4);
    put_be(icc + 76, 0xd32d, 4);
    put_be(icc + HEADER_BYTES, TAGS, 4);
}

bool ica_numbered_profile(unsigned primaries, unsigned transfer,
                          uint8_t icc[ICA_NUMBERED_PROFILE_BYTES])
{
    static const char *const names[TAGS] = {"rXYZ", "gXYZ", "bXYZ", "rTRC", "gTRC", "bTRC"};
    const struct colorants *colorants = primaries == BT_2020                             ? &bt_2020
                                        : primaries == DISPLAY_P3 || primaries == DCI_P3 ? &p3
                                                                                         : &bt_709;
    if (colorants == &bt_709 && transfer != LINEAR && transfer != PQ && transfer != HLG) {
        return false;
    }
    put_header(icc);
    for (size_t i = 0; i < 3; i++) {
        uint32_t offset = (uint32_t)(HEADER_BYTES + TABLE_BYTES + i * COLOUR_BYTES);
        put_tag(icc, i, names[i], offset, COLOUR_BYTES);
        put_tag(icc, 3 + i, names[3 + i], CURVE_OFFSET, CURVE_BYTES);
        memcpy(icc + offset, "XYZ ", 4);
        for (size_t axis = 0; axis < 3; axis++) {
            put_be(icc + offset + 8 + 4 * axis, (uint32_t)colorants->xyz[i][axis], 4);
        }
    }
    uint8_t *curve = icc + CURVE_OFFSET;
    memcpy(curve, "curv", 4);
    put_be(curve + 8, ICA_NUMBERED_PROFILE_STEPS, 4);
    for (size_t i = 0; i < ICA_NUMBERED_PROFILE_STEPS; i++) {
        double light = shown_light(transfer, (double)i / (ICA_NUMBERED_PROFILE_STEPS - 1));
        put_be(curve + CURVE_HEADER + 2 * i, (uint32_t)(light * 65535 + 0.5), 2);
    }
    return true;
}
