/* SPDX-License-Identifier: Apache-2.0 */
/* Resizing of pixels with an antialiased kernel, by the rules of models: centre crop, stretch or
 * pad (letterbox). */
#ifndef ICA_DOMAIN_IMAGE_RESIZE_H
#define ICA_DOMAIN_IMAGE_RESIZE_H

#include <stdint.h>

#include "domain/image/pixels.h"

#define ICA_MAX_CROP_SIDE 4096

/* How a picture becomes a square. */
enum ica_resize_rule {
    ICA_RESIZE_CROP,    /* the shorter side becomes `short_side`, then the centre is cropped */
    ICA_RESIZE_STRETCH, /* each side becomes `size`, whatever the proportions were */
    ICA_RESIZE_PAD,     /* the longer side becomes `size`, the rest is filled on both sides */
};

/* Both are antialiased: widened by the scale when shrinking, as Pillow's are. */
enum ica_resize_filter {
    ICA_FILTER_BICUBIC,  /* Keys (1981) with a = -0.5 */
    ICA_FILTER_BILINEAR, /* triangle */
};

/* How the longer side's length and the crop's offset are rounded. A difference of one pixel changes
 * the model's input. */
enum ica_side_rounding {
    ICA_ROUND_NEAREST, /* length: half to even; offset: down */
    /* length: down; offset: half to even. Matches torchvision's Resize and CenterCrop, hence timm
     * and OpenCLIP. */
    ICA_ROUND_DOWN,
    ICA_ROUND_ALL_DOWN, /* both down, as the image processors of transformers */
};

/* A model's resize rule. 0 < size <= short_side <= ICA_MAX_CROP_SIDE, and size == short_side unless
 * the rule is ICA_RESIZE_CROP. */
struct ica_crop {
    uint32_t short_side;
    uint32_t size;
    enum ica_resize_rule rule;
    enum ica_resize_filter filter;
    enum ica_side_rounding rounding;
    uint8_t padding[3]; /* RGB fill colour for ICA_RESIZE_PAD */
    /* Another model's `short_side`, or 0. Images are decoded at the size that it needs, so the
     * picture is the same whether or not the two models share a decoding. */
    uint32_t shared_side;
};

/* The side that decides how far an image may shrink while it is decoded. */
static inline uint32_t ica_crop_decoded_side(struct ica_crop crop)
{
    return crop.shared_side > crop.short_side ? crop.shared_side : crop.short_side;
}

/* Fails with ICA_EINVALID unless `crop` meets the conditions above. */
enum ica_status ica_crop_check(struct ica_crop crop, struct ica_error *err) ICA_MUST_CHECK;

/* Apply `crop` to `from` (any layout), stored in EXIF's `orientation` (1: upright), into the empty
 * `to`, in the same orientation. The crop covers the same area as on the upright picture. Only the
 * pixels that reach the square are computed. The filters are widened by the scale when shrinking
 * (what Pillow and torchvision call antialiased). With ICA_RESIZE_PAD `to` is not yet padded:
 * ica_resize_pad() does that once its colours are final. Fails with ICA_ENOMEM or ICA_EINVALID. */
enum ica_status ica_resize_crop(const struct ica_pixels *from, unsigned orientation,
                                struct ica_crop crop, struct ica_pixels *to,
                                struct ica_error *err) ICA_MUST_CHECK;

/* Fill upright sRGB `pixels`, no side longer than crop.size, up to a square of crop.padding, in
 * place. Odd padding has its extra pixel at the right or below, as in torchvision and timm. Fails
 * with ICA_ENOMEM or ICA_EINVALID. */
enum ica_status ica_resize_pad(struct ica_pixels *pixels, struct ica_crop crop,
                               struct ica_error *err) ICA_MUST_CHECK;

/* Scale `from` into the empty `to` so that the longer side is at most `max_side`; a smaller image
 * is copied. Every side stays at least 1. ICA_ENOMEM, ICA_EINVALID. */
enum ica_status ica_resize_fit(const struct ica_pixels *from, uint32_t max_side,
                               struct ica_pixels *to, struct ica_error *err) ICA_MUST_CHECK;

#endif
