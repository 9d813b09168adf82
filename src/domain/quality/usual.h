/* SPDX-License-Identifier: Apache-2.0 */
/* Tells faults from the traits of a set: white studio backgrounds, smooth steel, small sprites. */
#ifndef ICA_DOMAIN_QUALITY_USUAL_H
#define ICA_DOMAIN_QUALITY_USUAL_H

#include "domain/image/image.h"
#include "domain/quality/quality.h"

struct ica_judged_image {
    const char *path;
    uint64_t n_pixels;
    bool has_camera;
    struct ica_quality *quality;
};

/* Borrows `path` and `quality`. */
struct ica_judged_image ica_judged_image_of(const char *path, const struct ica_image_info *info,
                                            struct ica_quality *quality);

/* Set `usual` in each quality, from the scores alone. Reorders `images`, whose order does not
 * matter. */
void ica_quality_find_usual(struct ica_judged_image images[], size_t n);

#endif
