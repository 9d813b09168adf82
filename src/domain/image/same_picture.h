/* SPDX-License-Identifier: Apache-2.0 */
/* Whether two images show the same picture, judged by their miniatures (small grey thumbnails). */
#ifndef ICA_DOMAIN_IMAGE_SAME_PICTURE_H
#define ICA_DOMAIN_IMAGE_SAME_PICTURE_H

#include <stdbool.h>

#include "domain/image/miniature.h"

/* Whether one is a copy of the other that was resized, re-encoded, cropped by a few percent,
 * brightened, darkened or mirrored. A local difference makes it another picture: other words on the
 * same form, a person who moved. */
bool ica_same_picture(const struct ica_miniature *a, const struct ica_miniature *b);

/* Whether they are the same picture with no visible edit: at most the size and the compression
 * differ, not the framing, the direction, the brightness or the colours. */
bool ica_same_look(const struct ica_miniature *a, const struct ica_miniature *b);

/* How far the colours are from grey: 0 for a picture in black and white. */
unsigned ica_miniature_chroma(const struct ica_miniature *miniature);

#endif
