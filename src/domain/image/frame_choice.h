/* SPDX-License-Identifier: Apache-2.0 */
/* Chooses the frame that represents an animation: the first, or if that is blank (all black, white
 * or empty), the one where the picture has faded in. */
#ifndef ICA_DOMAIN_IMAGE_FRAME_CHOICE_H
#define ICA_DOMAIN_IMAGE_FRAME_CHOICE_H

#include <stddef.h>
#include <stdint.h>

/* All zero before the first frame. */
struct ica_frame_choice {
    double contrast; /* contrast of the best frame so far */
    unsigned n_frames;
    bool take; /* the latest frame is the best so far and replaces the earlier ones */
};

/* Examine the next frame, `n` pixels of premultiplied RGBA. Returns whether another frame is
 * needed. */
bool ica_frame_choice_look(struct ica_frame_choice *choice, const uint8_t *rgba, size_t n);

#endif
