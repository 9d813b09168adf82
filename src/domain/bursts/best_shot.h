/* SPDX-License-Identifier: Apache-2.0 */
/* Which shot of a burst to keep, and why. */
#ifndef ICA_DOMAIN_BURSTS_BEST_SHOT_H
#define ICA_DOMAIN_BURSTS_BEST_SHOT_H

#include "domain/bursts/burst.h"
#include "domain/image/miniature.h"

/* Comparable between shots of one scene only. */
struct ica_shot_measures {
    int rating;        /* as in struct ica_photo_facts */
    double sharpness;  /* > 0; does not depend on the exposure */
    double brightness; /* > 0; the mean, up to 256 */
};

/* `sharpness` comes from ica_sharpness(). The miniature (thumbnail) must be in memory. */
struct ica_shot_measures ica_shot_measure(const struct ica_miniature *miniature, double sharpness,
                                          int rating);

struct ica_best_shot {
    size_t index;
    unsigned because; /* bits of enum ica_shot_merit */
};

/* The highest rating wins; then sharpness, less a penalty for an exposure unlike that of the
 * others. The first wins a tie. `scratch` has room for `n` + 1 numbers; `n` > 0. */
struct ica_best_shot ica_best_shot(const struct ica_shot_measures shots[], size_t n,
                                   double scratch[]);

#endif
