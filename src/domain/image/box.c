/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/image/box.h"

#include <math.h>

#include "domain/image/pixels.h"

#define SAME_OVERLAP 0.3F

static struct ica_box intersect(struct ica_box a, struct ica_box b)
{
    struct ica_box both = {.x = fmaxf(a.x, b.x), .y = fmaxf(a.y, b.y)};
    both.width = fminf(a.x + a.width, b.x + b.width) - both.x;
    both.height = fminf(a.y + a.height, b.y + b.height) - both.y;
    return both.width > 0 && both.height > 0 ? both : (struct ica_box){0};
}

struct ica_box ica_box_clamp(struct ica_box box)
{
    return isfinite(box.x + box.y + box.width + box.height)
               ? intersect(box, (struct ica_box){0, 0, 1, 1})
               : (struct ica_box){0};
}

bool ica_boxes_coincide(struct ica_box a, struct ica_box b)
{
    const struct ica_box both = intersect(a, b);
    float shared = both.width * both.height;
    return shared > SAME_OVERLAP * (a.width * a.height + b.width * b.height - shared);
}

static struct ica_box mirror(struct ica_box box, unsigned orientation)
{
    box.x = ica_orientation_reverses_columns(orientation) ? 1 - box.x - box.width : box.x;
    box.y = ica_orientation_reverses_rows(orientation) ? 1 - box.y - box.height : box.y;
    return ica_box_clamp(box);
}

static struct ica_box swap_axes(struct ica_box box, unsigned orientation)
{
    return orientation >= 5 && orientation <= 8
               ? (struct ica_box){box.y, box.x, box.height, box.width}
               : box;
}

struct ica_box ica_box_to_upright(struct ica_box box, unsigned orientation)
{
    return swap_axes(mirror(box, orientation), orientation);
}

struct ica_box ica_box_to_stored(struct ica_box box, unsigned orientation)
{
    return mirror(swap_axes(box, orientation), orientation);
}
