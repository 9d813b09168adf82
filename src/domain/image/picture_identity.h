/* SPDX-License-Identifier: Apache-2.0 */
/* Whether a file holds a known picture or an edit of it. Stricter than same_picture.h in the first
 * case and more lenient in the second. Miniatures (small grey thumbnails) must be in memory;
 * rotating by right angles and mirroring make no difference. */
#ifndef ICA_DOMAIN_IMAGE_PICTURE_IDENTITY_H
#define ICA_DOMAIN_IMAGE_PICTURE_IDENTITY_H

#include <stdbool.h>

#include "domain/image/miniature.h"

/* Brightness statistics: quick to compare, and nearly equal for copies of a picture. */
struct ica_picture_tone {
    double mean;
    double deviation;
};

struct ica_picture_tone ica_picture_tone(const struct ica_miniature *miniature);

bool ica_picture_tones_match(struct ica_picture_tone a, struct ica_picture_tone b);

/* The mean difference in brightness: 0 if only metadata changed, a little after encoding again, and
 * infinity if anything visible differs. */
double ica_picture_distance(const struct ica_miniature *a, const struct ica_miniature *b);

/* How well the edges of one fit a part of the other, up to 1: high after cropping, straightening,
 * retouching or a change of tones, and low for unrelated pictures. -1 if the view is merely
 * shifted, as in the next frame of a burst, or if the colours are opposite. */
double ica_picture_edit_score(const struct ica_miniature *a, const struct ica_miniature *b);

#endif
