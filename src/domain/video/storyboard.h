/* SPDX-License-Identifier: Apache-2.0 */
/* A storyboard is the few frames that stand for a video. A photo's has one frame. */
#ifndef ICA_DOMAIN_VIDEO_STORYBOARD_H
#define ICA_DOMAIN_VIDEO_STORYBOARD_H

#include "domain/image/pixels.h"

/* Each frame costs a process of ffmpeg and an inference of each model. */
#define ICA_MAX_VIDEO_FRAMES 4

struct ica_video_frame {
    int64_t time_ms;
    struct ica_pixels pixels; /* upright sRGB */
};

/* Starts all zero. */
struct ica_storyboard {
    struct ica_video_frame frames[ICA_MAX_VIDEO_FRAMES]; /* owned; in order, all of one size */
    size_t n;
};

/* Write the times at which to take frames, the middles of equal parts. Returns how many. */
size_t ica_storyboard_plan(int64_t duration_ms, int64_t times_ms[ICA_MAX_VIDEO_FRAMES]);

/* Whether a frame shows nearly nothing, as in a fade or behind a covered lens. */
bool ica_frame_is_blank(const struct ica_pixels *frame);

/* Append `frame`, which is moved out, unless it repeats the last one. A blank frame stays only
 * while there is no other. */
void ica_storyboard_add(struct ica_storyboard *board, struct ica_video_frame *frame);

/* The frame that is most like the others. There must be one. */
const struct ica_pixels *ica_storyboard_cover(const struct ica_storyboard *board);

/* Put all frames, one below the other, into the empty `out`. ICA_ENOMEM. */
enum ica_status ica_storyboard_stack(const struct ica_storyboard *board, struct ica_pixels *out,
                                     struct ica_error *err) ICA_MUST_CHECK;

void ica_storyboard_clear(struct ica_storyboard *board);

#endif
