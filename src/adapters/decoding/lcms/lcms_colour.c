/* SPDX-License-Identifier: Apache-2.0 */
/* Conversion to sRGB with Little CMS.
 *
 * Building a transform costs far more than using it on one small picture, and many pictures share
 * a profile (of a phone, of a camera), so the last few transforms are kept. One lock guards the
 * list and every `users` count; a transform itself is immutable and is used without the lock. It is
 * freed by whoever gives up the last use, the list's own included.
 *
 * Whether a profile is sRGB is asked of the transform and not of the profile's name: if it leaves a
 * grid of colours as they are, it is dropped and pictures with that profile are left alone. */
#include "adapters/decoding/lcms/lcms_colour.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include <lcms2.h>
#include <stddef.h>
#include <stdint.h>

#include "base/log.h"
#include "base/memory.h"

#define MAX_KEPT       8
#define GRID_STEPS     6 /* per channel: 0, 51, ... 255 */
#define SAME_TOLERANCE 2 /* levels of 255 */

/* CMYK without a profile.
 * The Neugebauer model of halftone printing (H. E. J. Neugebauer 1937, "Die theoretischen
 * Grundlagen des Mehrfarbenbuchdrucks"): four inks leave 16 kinds of spots on the paper, each
 * combination of inks printed or not; Demichel's equations give their shares of the area, and the
 * eye sees the mean. That is a multilinear interpolation between 16 colours. It is done on sRGB
 * values as they are, not on light, which allows for the spread of the dots on real paper. */

#define CHANNELS   3
#define INKS       4
#define SPOTS      16
#define WHOLE_BITS 15 /* the shares of all spots add up to 1 << WHOLE_BITS */

/* Solid inks and their overprints on coated paper (close to the FOGRA39 characterisation), in sRGB:
 * all reds, all greens, all blues. Index: bit 0 cyan, 1 magenta, 2 yellow, 3 black. */
static const uint8_t spots[CHANNELS][SPOTS] = {
    {255, 0, 230, 49, 255, 0, 227, 57, 29, 0, 32, 8, 28, 0, 30, 0},
    {255, 158, 0, 39, 237, 150, 6, 53, 29, 18, 0, 3, 26, 18, 2, 0},
    {255, 227, 126, 131, 0, 64, 19, 52, 27, 28, 14, 20, 0, 6, 2, 0},
};

/* Split the paper ink by ink: of each kind of spot, the ink covers its part. */
static void share_area(const uint8_t cmyk[INKS], uint32_t shares[SPOTS])
{
    shares[0] = 1u << WHOLE_BITS;
    for (size_t ink = 0; ink < INKS; ink++) {
        size_t kinds = (size_t)1 << ink;
        for (size_t i = 0; i < kinds; i++) {
            uint32_t covered = (shares[i] * cmyk[ink] + 127) / 255;
            shares[kinds + i] = covered;
            shares[i] -= covered;
        }
    }
}

/* Convert `n` pixels of four samples (0 = no ink) to sRGB as printed on coated paper. */
static void press_inks_to_srgb(const uint8_t *cmyk, size_t n, uint8_t *rgb)
{
    for (size_t pixel = 0; pixel < n; pixel++, cmyk += INKS, rgb += CHANNELS) {
        uint32_t shares[SPOTS];
        share_area(cmyk, shares);
        for (size_t channel = 0; channel < CHANNELS; channel++) {
            uint32_t sum = 1u << (WHOLE_BITS - 1);
            for (size_t i = 0; i < SPOTS; i++) {
                sum += shares[i] * spots[channel][i];
            }
            rgb[channel] = (uint8_t)(sum >> WHOLE_BITS);
        }
    }
}

/* Grey pixels have three samples like all others, of which the first is enough. */
#define TYPE_GREY_OF_RGB                                                                           \
    (COLORSPACE_SH(PT_GRAY) | CHANNELS_SH(1) | EXTRA_SH(ICA_PIXELS_RGB - 1) | BYTES_SH(1))

struct transform {
    uint8_t *icc; /* owned copy of the profile: the key */
    size_t icc_bytes;
    enum ica_pixel_layout layout;
    bool is_grey;         /* the profile is for grey pictures */
    cmsHTRANSFORM handle; /* NULL: sRGB already, or of no use */
    unsigned users;
};

struct lcms_colour {
    struct ica_colour base;
    cmsContext context;
    cmsHPROFILE srgb;
    pthread_mutex_t lock;
    struct transform *kept[MAX_KEPT]; /* the most recently used first; guarded by `lock` */
};

static void on_error(cmsContext context, cmsUInt32Number code, const char *text)
{
    (void)context;
    ica_log(ICA_LOG_DEBUG, "lcms", "error %u: %s", (unsigned)code, text);
}

static void transform_free(struct transform *transform)
{
    if (transform->handle) {
        cmsDeleteTransform(transform->handle);
    }
    free(transform->icc);
    free(transform);
}

/* Whether an RGB transform changes nothing that a person could see. */
static bool is_identity(cmsHTRANSFORM handle)
{
    enum { COLOURS = GRID_STEPS * GRID_STEPS * GRID_STEPS };
    uint8_t in[COLOURS * ICA_PIXELS_RGB];
    uint8_t out[COLOURS * ICA_PIXELS_RGB];
    const unsigned step = 255 / (GRID_STEPS - 1);
    for (unsigned i = 0; i < COLOURS; i++) {
        in[i * ICA_PIXELS_RGB] = (uint8_t)(i % GRID_STEPS * step);
        in[i * ICA_PIXELS_RGB + 1] = (uint8_t)(i / GRID_STEPS % GRID_STEPS * step);
        in[i * ICA_PIXELS_RGB + 2] = (uint8_t)(i / GRID_STEPS / GRID_STEPS * step);
    }
    cmsDoTransform(handle, in, out, COLOURS);
    for (size_t i = 0; i < sizeof in; i++) {
        if (abs(in[i] - out[i]) > SAME_TOLERANCE) {
            return false;
        }
    }
    return true;
}

/* How the library is to read pixels of that layout with a profile for that colour space; 0 if the
 * two do not go together. */
static cmsUInt32Number choose_type(enum ica_pixel_layout layout, cmsColorSpaceSignature space)
{
    if (layout == ICA_PIXELS_CMYK) {
        return space == cmsSigCmykData ? TYPE_CMYK_8 : 0;
    }
    return space == cmsSigRgbData ? TYPE_RGB_8 : space == cmsSigGrayData ? TYPE_GREY_OF_RGB : 0;
}

/* Set the library's transform, unless none is needed or possible. */
static void build_handle(struct transform *transform, const struct lcms_colour *colour)
{
    cmsHPROFILE profile = cmsOpenProfileFromMemTHR(colour->context, transform->icc,
                                                   (cmsUInt32Number)transform->icc_bytes);
    if (!profile) {
        return;
    }
    cmsUInt32Number type = choose_type(transform->layout, cmsGetColorSpace(profile));
    if (type) {
        transform->handle = cmsCreateTransformTHR(colour->context, profile, type, colour->srgb,
                                                  TYPE_RGB_8, INTENT_PERCEPTUAL, cmsFLAGS_NOCACHE);
    }
    transform->is_grey = type == TYPE_GREY_OF_RGB;
    (void)cmsCloseProfile(profile);
    if (transform->handle && type == TYPE_RGB_8 && is_identity(transform->handle)) {
        cmsDeleteTransform(transform->handle);
        transform->handle = NULL;
    }
}

/* A new transform with one user; NULL when memory is short. */
static struct transform *transform_new(struct lcms_colour *colour, enum ica_pixel_layout layout,
                                       const uint8_t *icc, size_t icc_bytes)
{
    struct transform *transform = ica_array_new(1, sizeof *transform);
    uint8_t *copy = ica_array_new(icc_bytes, 1);
    if (!transform || !copy) {
        free(copy);
        free(transform);
        return NULL;
    }
    memcpy(copy, icc, icc_bytes);
    *transform =
        (struct transform){.icc = copy, .icc_bytes = icc_bytes, .layout = layout, .users = 1};
    build_handle(transform, colour);
    return transform;
}

static bool matches(const struct transform *transform, enum ica_pixel_layout layout,
                    const uint8_t *icc, size_t icc_bytes)
{
    return transform->layout == layout && transform->icc_bytes == icc_bytes &&
           memcmp(transform->icc, icc, icc_bytes) == 0;
}

static void release(struct lcms_colour *colour, struct transform *transform)
{
    (void)pthread_mutex_lock(&colour->lock);
    bool last = --transform->users == 0;
    (void)pthread_mutex_unlock(&colour->lock);
    if (last) {
        transform_free(transform);
    }
}

/* The transform for a profile, kept or new, to be given back with `release`; it moves to the front
 * of the list. NULL when memory is short. Waits while another thread builds one: most often the
 * same. */
static struct transform *acquire(struct lcms_colour *colour, enum ica_pixel_layout layout,
                                 const uint8_t *icc, size_t icc_bytes)
{
    struct transform *transform = NULL;
    struct transform *dropped = NULL;
    (void)pthread_mutex_lock(&colour->lock);
    size_t at = 0;
    while (at < MAX_KEPT - 1 && colour->kept[at] &&
           !matches(colour->kept[at], layout, icc, icc_bytes)) {
        at++;
    }
    if (colour->kept[at] && matches(colour->kept[at], layout, icc, icc_bytes)) {
        transform = colour->kept[at];
    } else if ((transform = transform_new(colour, layout, icc, icc_bytes))) {
        dropped = colour->kept[at];
    }
    if (transform) {
        memmove(colour->kept + 1, colour->kept, at * sizeof *colour->kept);
        colour->kept[0] = transform;
        transform->users++;
    }
    (void)pthread_mutex_unlock(&colour->lock);
    if (dropped) {
        release(colour, dropped);
    }
    return transform;
}

/* Replace the samples of CMYK pixels, by `handle` or, if that is NULL, as press inks. */
static enum ica_status convert_cmyk(struct ica_pixels *pixels, cmsHTRANSFORM handle,
                                    struct ica_error *err)
{
    struct ica_pixels rgb = {0};
    enum ica_status status =
        ica_pixels_init(&rgb, pixels->width, pixels->height, ICA_PIXELS_RGB, err);
    if (status) {
        return status;
    }
    for (uint32_t y = 0; y < pixels->height; y++) {
        if (handle) {
            cmsDoTransform(handle, ica_pixels_row(pixels, y), ica_pixels_row(&rgb, y),
                           pixels->width);
        } else {
            press_inks_to_srgb(ica_pixels_row(pixels, y), pixels->width, ica_pixels_row(&rgb, y));
        }
    }
    ica_pixels_clear(pixels);
    *pixels = rgb;
    return ICA_OK;
}

/* Whether no pixel has a colour. */
static bool is_grey(const struct ica_pixels *pixels)
{
    for (uint32_t y = 0; y < pixels->height; y++) {
        const uint8_t *row = ica_pixels_row(pixels, y);
        for (size_t i = 0; i < (size_t)pixels->width * ICA_PIXELS_RGB; i += ICA_PIXELS_RGB) {
            if (row[i] != row[i + 1] || row[i] != row[i + 2]) {
                return false;
            }
        }
    }
    return true;
}

static enum ica_status to_srgb(struct ica_colour *self, struct ica_pixels *pixels,
                               const uint8_t *icc, size_t icc_bytes, struct ica_error *err)
{
    struct lcms_colour *colour = (struct lcms_colour *)self;
    struct transform *transform = NULL;
    enum ica_status status = ICA_OK;
    if (icc && icc_bytes && icc_bytes <= UINT32_MAX) {
        transform = acquire(colour, pixels->layout, icc, icc_bytes);
        if (!transform) {
            return ica_error_nomem(err, "a colour profile");
        }
    }
    cmsHTRANSFORM handle = transform ? transform->handle : NULL;
    if (pixels->layout == ICA_PIXELS_CMYK) {
        status = convert_cmyk(pixels, handle, err);
    } else if (handle && (!transform->is_grey || is_grey(pixels))) {
        for (uint32_t y = 0; y < pixels->height; y++) {
            uint8_t *row = ica_pixels_row(pixels, y);
            cmsDoTransform(handle, row, row, pixels->width);
        }
    }
    if (transform) {
        release(colour, transform);
    }
    return status;
}

static void destroy(struct ica_colour *self)
{
    struct lcms_colour *colour = (struct lcms_colour *)self;
    for (size_t i = 0; i < MAX_KEPT && colour->kept[i]; i++) {
        transform_free(colour->kept[i]);
    }
    if (colour->srgb) {
        (void)cmsCloseProfile(colour->srgb);
    }
    if (colour->context) {
        cmsDeleteContext(colour->context);
    }
    (void)pthread_mutex_destroy(&colour->lock);
    free(colour);
}

static const struct ica_colour_ops ops = {.to_srgb = to_srgb, .destroy = destroy};

enum ica_status ica_lcms_colour_open(struct ica_colour **out, struct ica_error *err)
{
    struct lcms_colour *colour = ica_array_new(1, sizeof *colour);
    if (!colour) {
        return ica_error_nomem(err, "colour conversion");
    }
    colour->base.ops = &ops;
    if (pthread_mutex_init(&colour->lock, NULL)) {
        free(colour);
        return ica_error_nomem(err, "colour conversion");
    }
    colour->context = cmsCreateContext(NULL, NULL);
    if (colour->context) {
        cmsSetLogErrorHandlerTHR(colour->context, on_error);
        colour->srgb = cmsCreate_sRGBProfileTHR(colour->context);
    }
    if (!colour->srgb) {
        destroy(&colour->base);
        return ica_error_nomem(err, "colour conversion");
    }
    *out = &colour->base;
    return ICA_OK;
}
