/* SPDX-License-Identifier: Apache-2.0 */
/* Compares images by their miniatures (small grey thumbnails). */
#ifndef ICA_DOMAIN_IMAGE_SAME_PICTURE_H
#define ICA_DOMAIN_IMAGE_SAME_PICTURE_H

#include "domain/image/miniature.h"

/* ---- Copies (same_picture.c) ---- */

/* Whether one is a copy of the other that was resized, re-encoded, cropped by a few percent,
 * brightened, darkened or mirrored. A local difference makes it another picture: other words on the
 * same form, a person who moved. Two pictures that look flat must be the same file. */
bool ica_same_picture(const struct ica_miniature *a, const struct ica_miniature *b);

/* Whether they are the same picture with no visible edit: at most the size and the compression
 * differ, not the framing, the direction, the brightness or the colours. */
bool ica_same_look(const struct ica_miniature *a, const struct ica_miniature *b);

/* How far the colours are from grey: 0 for a picture in black and white. */
unsigned ica_miniature_chroma(const struct ica_miniature *miniature);

/* ---- Identity and edits (picture_identity.c) ----
 * Whether a file holds a known picture or an edit of it. Stricter than the test above in the first
 * case and more lenient in the second. Miniatures (small grey thumbnails) must be in memory;
 * rotating by right angles and mirroring make no difference. */

/* Brightness statistics: quick to compare, and nearly equal for copies of a picture. */
struct ica_picture_tone {
    double mean;
    double deviation;
};

struct ica_picture_tone ica_picture_tone(const struct ica_miniature *miniature);

bool ica_picture_tones_match(struct ica_picture_tone a, struct ica_picture_tone b);

/* Whether it has too little contrast to be recognised by anything but its colour. */
bool ica_picture_is_plain(const struct ica_miniature *miniature);

/* The mean difference in brightness: 0 if only metadata changed, a little after encoding again, and
 * infinity if anything visible differs. */
double ica_picture_distance(const struct ica_miniature *a, const struct ica_miniature *b);

/* How well the edges of one fit a part of the other, up to 1: high after cropping, straightening,
 * retouching or a change of tones, and low for unrelated pictures. -1 if the view is merely
 * shifted, as in the next frame of a burst, or if the colours are opposite. */
double ica_picture_edit_score(const struct ica_miniature *a, const struct ica_miniature *b);

#endif
