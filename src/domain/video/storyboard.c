/* SPDX-License-Identifier: Apache-2.0 */
/* Chooses the frames that stand for a video, and its cover. */
#include "domain/video/storyboard.h"

#include <stdlib.h>
#include <string.h>

#define MS_PER_FRAME 2000
#define SAMPLE_STEP  61 /* bytes; a prime, so that the samples cover all columns and colours */

/* In a blank frame, under 1 % of the samples are this far from the mean. */
#define BLANK_LEVELS 16
#define BLANK_SHARE  100

static size_t size_of(const struct ica_pixels *pixels)
{
    return pixels->height * ica_pixels_row_bytes(pixels);
}

size_t ica_storyboard_plan(int64_t duration_ms, int64_t times_ms[ICA_MAX_VIDEO_FRAMES])
{
    int64_t n = duration_ms / MS_PER_FRAME + 1;
    n = n < ICA_MAX_VIDEO_FRAMES ? n : ICA_MAX_VIDEO_FRAMES;
    for (int64_t i = 0; i < n; i++) {
        times_ms[i] = duration_ms * (2 * i + 1) / (2 * n);
    }
    return (size_t)n;
}

bool ica_frame_is_blank(const struct ica_pixels *frame)
{
    int64_t sum = 0;
    int64_t n = 0;
    int64_t n_far = 0;
    for (size_t i = 0; i < size_of(frame); i += SAMPLE_STEP, n++) {
        sum += frame->samples[i];
    }
    for (size_t i = 0; i < size_of(frame); i += SAMPLE_STEP) {
        n_far += llabs(frame->samples[i] * n - sum) > BLANK_LEVELS * n;
    }
    return n_far * BLANK_SHARE < n;
}

void ica_storyboard_add(struct ica_storyboard *board, struct ica_video_frame *frame)
{
    const struct ica_video_frame *last = board->n ? &board->frames[board->n - 1] : NULL;
    if (last && (frame->time_ms <= last->time_ms || ica_frame_is_blank(&frame->pixels))) {
        ica_pixels_clear(&frame->pixels);
        return;
    }
    if (last && ica_frame_is_blank(&last->pixels)) {
        ica_storyboard_clear(board);
    }
    board->frames[board->n++] = *frame;
    *frame = (struct ica_video_frame){0};
}

const struct ica_pixels *ica_storyboard_cover(const struct ica_storyboard *board)
{
    const struct ica_pixels *cover = NULL;
    int64_t least = INT64_MAX;
    for (size_t a = 0; a < board->n; a++) {
        const struct ica_pixels *own = &board->frames[a].pixels;
        int64_t distance = 0;
        for (size_t b = 0; b < board->n; b++) {
            for (size_t i = 0; i < size_of(own); i += SAMPLE_STEP) {
                distance += abs(own->samples[i] - board->frames[b].pixels.samples[i]);
            }
        }
        cover = distance < least ? own : cover;
        least = distance < least ? distance : least;
    }
    return cover;
}

enum ica_status ica_storyboard_stack(const struct ica_storyboard *board, struct ica_pixels *out,
                                     struct ica_error *err)
{
    const struct ica_pixels *first = &board->frames[0].pixels;
    enum ica_status status =
        ica_pixels_init(out, first->width, (uint32_t)board->n * first->height, ICA_PIXELS_RGB, err);
    for (size_t i = 0; i < board->n && !status; i++) {
        memcpy(out->samples + i * size_of(first), board->frames[i].pixels.samples, size_of(first));
    }
    return status;
}

void ica_storyboard_clear(struct ica_storyboard *board)
{
    for (size_t i = 0; i < board->n; i++) {
        ica_pixels_clear(&board->frames[i].pixels);
    }
    board->n = 0;
}
