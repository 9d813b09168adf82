/* SPDX-License-Identifier: Apache-2.0 */
/* How well the miniatures (thumbnails) of two frames agree after compensating for camera motion. */
#ifndef ICA_DOMAIN_BURSTS_SAME_SCENE_H
#define ICA_DOMAIN_BURSTS_SAME_SCENE_H

#include "domain/image/miniature.h"

struct ica_scene_match {
    double correlation; /* mean over the tiles, weighted by their detail: -1 to 1 */
    /* How much less the worst sixth of the fine detail correlates than all of it. Blur and noise
     * lower both; another item on the same table, or other words on a form, only the first. */
    double local_change;
    double colour_gap; /* colour difference at the centre, relative to the stronger colour */
    double shift_x;    /* as a share of the width */
    double shift_y;
    /* Each has at least this many times the other's detail in some tile that both show alike. */
    double focus_change;
    bool is_paper; /* both look like pages */
};

/* Both miniatures must be in memory. Tolerates a shift of a fifth of the picture, a few degrees of
 * rotation, some zoom, blur and a change of exposure. All results are 0 for pictures of different
 * shapes, and the correlation for those without detail. */
struct ica_scene_match ica_scene_match(const struct ica_miniature *a,
                                       const struct ica_miniature *b);

/* The size of the miniatures for ica_close_up_covers(): 640 x 480. */
#define ICA_CLOSE_UP_PIXELS 307200

/* Whether `keeper` shows everything that `frame` does: the same view except for camera shake, the
 * same exposure, nothing has moved, and no part is less sharp. `frame` may be blurred. False when
 * out of memory. */
bool ica_close_up_covers(const struct ica_miniature *keeper, const struct ica_miniature *frame);

/* The size of the pictures for ica_close_up_is_copy(), at which a page's small print is legible. */
#define ICA_COPY_CLOSE_UP_PIXELS 1228800

/* Whether `copy` is `keeper`, at most reduced, sharpened and compressed. Nothing shakes between
 * copies, so this is much stricter: one other digit on a page counts. Both are sRGB. False when out
 * of memory. */
bool ica_close_up_is_copy(const struct ica_pixels *keeper, const struct ica_pixels *copy);

#endif
