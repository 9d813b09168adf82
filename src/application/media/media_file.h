/* SPDX-License-Identifier: Apache-2.0 */
/* The one way to read photos and videos, so that callers need not know which a file is. A video is
 * never read as a whole: a few frames take the place of a photo's one. */
#ifndef ICA_APPLICATION_MEDIA_MEDIA_FILE_H
#define ICA_APPLICATION_MEDIA_MEDIA_FILE_H

#include "application/engine.h"
#include "base/sha256.h"
#include "ports/image_folder.h"
#include "ports/media.h"

/* ---- Recognising ---- */

/* Fill the empty `out`, which is to be cleared whatever is returned. A file is a video if it is
 * named like one and is not an image. Fails like ica_file_read(), and with ICA_ECORRUPT if a video
 * does not begin like one. */
enum ica_status ica_media_read(const char *path, struct ica_media_file *out,
                               struct ica_error *err) ICA_MUST_CHECK;

/* Like ica_media_read(), for a path below `folder`. */
enum ica_status ica_media_read_in(struct ica_image_folder *folder, const char *path,
                                  struct ica_media_file *out, struct ica_error *err) ICA_MUST_CHECK;

/* How its XMP sidecar turns the photo at `path`, which is below `folder` unless that is NULL. A
 * sidecar that is older than the photo does not count: an editor may have turned the pixels since.
 */
struct ica_turn ica_media_turn(const struct ica_engine *engine,
                               const struct ica_image_folder *folder, const char *path);

/* Accepts an all-zero struct. */
void ica_media_clear(struct ica_media_file *media);

static inline uint64_t ica_media_size(const struct ica_media_file *media)
{
    return media->path ? media->file_bytes : media->content.size;
}

/* ---- Comparing ---- */

/* The hash by which a file is known: a photo's SHA-256, a video's ica_file_fingerprint(). */
enum ica_status ica_media_hash(const struct ica_media_file *media, char out[ICA_SHA256_TEXT_SIZE],
                               struct ica_error *err) ICA_MUST_CHECK;

/* False also if it cannot be read. */
bool ica_media_has_hash(const struct ica_media_file *media, const char *hash);

/* The same for a file of any size. */
bool ica_media_file_has_hash(const char *path, const char *hash);

/* Whether equal hashes prove that two such files are equal. If not, both must be read in full. */
static inline bool ica_media_hash_is_whole(const struct ica_image_info *info)
{
    return !info->duration_ms;
}

/* ---- Decoding ---- All fail like the engine's decoder or video reader. */

/* Like ica_decoder_decode(); the request needs no bytes. With `metadata_only`, this is the probe.
 * For a video, the model gets a square of each frame, the thumbnail is the cover, the miniature
 * shows all frames, and there are no quality flags. */
enum ica_status ica_media_decode(const struct ica_engine *engine,
                                 const struct ica_media_file *media,
                                 struct ica_decode_request request, struct ica_decoded *out,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* Whether decoding gives it ICA_TRAIT_STRETCHED, which no header tells. */
bool ica_media_is_stretched(const struct ica_engine *engine, const struct ica_media_file *media);

/* Fill the empty `out` with at least one frame of up to `side` pixels. The same file always gives
 * the same times. With a `side` beyond ICA_MAX_PICTURE_SIDE, elongated photos get
 * ica_cut_thumbnail_side(). To be cleared whatever is returned. */
enum ica_status ica_media_frames(const struct ica_engine *engine,
                                 const struct ica_media_file *media, uint32_t side,
                                 struct ica_storyboard *out, struct ica_error *err) ICA_MUST_CHECK;

/* Convert a video for browsers: see `clip` in ports/video_reader.h. */
enum ica_status ica_media_clip(const struct ica_engine *engine, const struct ica_media_file *video,
                               const struct ica_monitor *monitor, struct ica_buffer *out,
                               struct ica_error *err) ICA_MUST_CHECK;

/* Put the square that a model sees of each frame, one below the other, into the empty `out`.
 * ICA_ENOMEM. */
enum ica_status ica_frames_model_input(const struct ica_storyboard *board, struct ica_crop crop,
                                       struct ica_pixels *out,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* The side of frames from which a model's input is made. */
static inline uint32_t ica_frames_side_for(struct ica_crop crop)
{
    /* At 16:9, over twice the model's resolution, as for photos. */
    return 4 * ica_crop_decoded_side(crop);
}

#endif
