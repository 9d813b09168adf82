/* SPDX-License-Identifier: Apache-2.0 */
/* Reads a video file as a few frames, which then take the place of a photo. The file is never read
 * as a whole. */
#ifndef ICA_APPLICATION_VIDEOS_VIDEO_FILE_H
#define ICA_APPLICATION_VIDEOS_VIDEO_FILE_H

#include "base/sha256.h"
#include "ports/decoder.h"
#include "ports/video_reader.h"

/* Starts all zero. */
struct ica_video {
    const char *path; /* borrowed; NULL unless it is open */
    int fd;
    uint64_t size_bytes;
    char fingerprint[ICA_SHA256_TEXT_SIZE]; /* ica_file_fingerprint(); stands in for its SHA-256 */
};

/* Fails with ICA_ECORRUPT unless the file begins like a video, and like ica_file_read(). To be
 * closed whatever is returned. */
enum ica_status ica_video_open(struct ica_video *video, const char *path,
                               struct ica_error *err) ICA_MUST_CHECK;

void ica_video_close(struct ica_video *video);

/* Open a video only for its fingerprint. */
enum ica_status ica_video_fingerprint(const char *path, char text[ICA_SHA256_TEXT_SIZE],
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Fill the empty `out` with at least one frame of up to `side` pixels. The same file always gives
 * the same times. Fails like the reader, which may be NULL. To be cleared whatever is returned. */
enum ica_status ica_video_storyboard(const struct ica_video_reader *reader,
                                     const struct ica_video *video, uint32_t side,
                                     struct ica_storyboard *out,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Like ica_decoder_decode(). The model gets a square of each frame, the thumbnail is the cover, and
 * the miniature shows all frames. A video has no quality flags. */
enum ica_status ica_video_decode(const struct ica_video_reader *reader,
                                 const struct ica_video *video,
                                 const struct ica_decode_request *request, struct ica_decoded *out,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* Put the square that a model sees of each frame, one below the other, into the empty `out`.
 * ICA_ENOMEM. */
enum ica_status ica_video_model_input(const struct ica_storyboard *board, struct ica_crop crop,
                                      struct ica_pixels *out, struct ica_error *err) ICA_MUST_CHECK;

/* The side of frames from which a model's input is made. */
static inline uint32_t ica_video_side_for(struct ica_crop crop)
{
    /* At 16:9, over twice the model's resolution, as for photos. */
    return 4 * ica_crop_decoded_side(crop);
}

#endif
