/* SPDX-License-Identifier: Apache-2.0 */
/* Photos go to the decoder. Of a video's frames, this makes what a decoder makes of a photo. */
#include "application/media/media_file.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "base/file_io.h"
#include "base/memory.h"
#include "base/outside_links.h"
#include "base/text.h"
#include "domain/events/calendar.h"
#include "domain/image/format.h"
#include "domain/image/local_time.h"
#include "domain/image/multi_crop.h"

/* Pixels decoded beyond a key frame: 22 frames of 360p, too few of HD to be worth it. Cameras write
 * a key frame every one to three seconds, but an edited video may have only one. Then up to 16
 * seconds of 1080p are decoded. */
#define USUAL_PIXELS     5000000
#define FALLBACK_PIXELS  1000000000
#define USUAL_KEY_GAP_MS 3000
#define SAME_FRAME_MS    1 /* times are rounded */

static_assert(ICA_MAX_VIDEO_FRAMES <= ICA_MAX_PICTURE_SQUARES, "every frame is embedded");

/* ---- Recognising and comparing ---- */

/* Leaves `out` empty if the file is no video. */
static enum ica_status open_video(const char *path, struct ica_media_file *out,
                                  struct ica_error *err)
{
    if (!ica_is_video_name(path)) {
        return ICA_OK;
    }
    uint8_t head[ICA_VIDEO_SNIFF_BYTES];
    enum ica_status status = ica_file_open(path, &out->fd, &out->file_bytes, err);
    ssize_t n_read = status ? 0 : pread(out->fd, head, sizeof head, 0);
    size_t size = n_read > 0 ? (size_t)n_read : 0;
    if (!status && ica_is_video_content(head, size)) {
        out->path = ica_text_copy(path);
        status = out->path ? ICA_OK : ica_error_nomem(err, "a path");
    } else if (!status && !ica_is_photo_content(head, size)) {
        status = ica_error_set(err, ICA_ECORRUPT, "The file is not in a recognised video format.");
    }
    if (!out->path && out->fd >= 0) {
        (void)close(out->fd);
    }
    return status;
}

enum ica_status ica_media_read(const char *path, struct ica_media_file *out, struct ica_error *err)
{
    enum ica_status status = open_video(path, out, err);
    return status || out->path ? status : ica_file_read(path, &out->content, err);
}

enum ica_status ica_media_read_in(struct ica_image_folder *folder, const char *path,
                                  struct ica_media_file *out, struct ica_error *err)
{
    char *whole = ica_file_path(folder->path, path);
    enum ica_status status = whole ? open_video(whole, out, err) : ica_error_nomem(err, "a path");
    free(whole);
    if (!status && out->path) {
        status = ica_check_file_inside(folder->followed, folder->path, path, out->fd, err);
    }
    return status || out->path ? status
                               : ica_image_folder_read(folder, path, 0, &out->content, err);
}

struct ica_turn ica_media_turn(const struct ica_engine *engine,
                               const struct ica_image_folder *folder, const char *path)
{
    char photo[PATH_MAX];
    char name[PATH_MAX + sizeof ".xmp"];
    struct ica_turn turn = {0};
    (void)snprintf(photo, sizeof photo, "%s%s%s", folder ? folder->path : "", folder ? "/" : "",
                   path);
    const size_t stems[] = {strlen(photo), ica_path_stem_length(photo)}; /* IMG.JPG.xmp, IMG.xmp */
    bool may_turn = engine->sidecar && !ica_is_video_name(path);
    for (size_t i = 0; i < 2 * ICA_ARRAY_LEN(stems) && may_turn && !turn.orientation; i++) {
        (void)snprintf(name, sizeof name, "%.*s.%s", (int)stems[i / 2], photo,
                       i % 2 ? "XMP" : "xmp");
        const struct ica_file_stamp stamp = ica_file_stamp(name);
        struct ica_buffer content = {.max_bytes = ICA_MAX_SIDECAR_BYTES};
        if (stamp.size_bytes > 0 && stamp.mtime_ns >= ica_file_stamp(photo).mtime_ns &&
            !ica_file_read(name, &content, NULL)) {
            turn = engine->sidecar->read_turn(content.data, content.size);
        }
        ica_buffer_clear(&content);
    }
    return turn;
}

void ica_media_clear(struct ica_media_file *media)
{
    if (media->path) {
        (void)close(media->fd);
    }
    free(media->path);
    media->path = NULL;
    ica_buffer_clear(&media->content);
}

enum ica_status ica_media_hash(const struct ica_media_file *media, char out[ICA_SHA256_TEXT_SIZE],
                               struct ica_error *err)
{
    if (media->path) {
        return ica_file_fingerprint(media->fd, media->file_bytes, out, err);
    }
    ica_sha256_of(ica_buffer_text(&media->content), media->content.size, out);
    return ICA_OK;
}

bool ica_media_has_hash(const struct ica_media_file *media, const char *hash)
{
    char found[ICA_SHA256_TEXT_SIZE];
    return !ica_media_hash(media, found, NULL) && strcmp(found, hash) == 0;
}

bool ica_media_file_has_hash(const char *path, const char *hash)
{
    char found[ICA_SHA256_TEXT_SIZE];
    struct ica_media_file media = {0};
    bool is_video = !open_video(path, &media, NULL) && media.path;
    bool is_read =
        !(is_video ? ica_media_hash(&media, found, NULL) : ica_file_hash(path, found, NULL));
    ica_media_clear(&media);
    return is_read && strcmp(found, hash) == 0;
}

/* ---- Frames ---- */

static enum ica_status probe(const struct ica_engine *engine, const struct ica_media_file *video,
                             struct ica_video_facts *out, struct ica_error *err)
{
    return ica_engine_reads_videos(engine)
               ? engine->videos->probe(video->fd, out, err)
               : ica_error_set(err, ICA_EUNAVAILABLE, ICA_INSTALL_FFMPEG);
}

struct sampling {
    const struct ica_video_reader *reader;
    int file;
    const struct ica_video_facts *facts;
    uint32_t side;
    struct ica_storyboard *board;
    struct ica_error failure; /* the latest */
};

/* A missing frame is no reason to stop: the readable part of a truncated video is used. */
static bool goes_on(const struct sampling *sampling)
{
    enum ica_status status = sampling->failure.status;
    return !status || status == ICA_ECORRUPT || status == ICA_EUNAVAILABLE;
}

/* Returns the time of the frame that was found, or -1. */
static int64_t add_frame(struct sampling *sampling, int64_t time_ms, uint64_t max_pixels)
{
    const struct ica_frame_request request = {time_ms, max_pixels, sampling->side};
    struct ica_video_frame frame = {0};
    if (!goes_on(sampling) || sampling->reader->frame(sampling->file, sampling->facts, request,
                                                      &frame, &sampling->failure)) {
        return -1;
    }
    int64_t found_ms = frame.time_ms;
    ica_storyboard_add(sampling->board, &frame);
    return found_ms;
}

static enum ica_status take_frames(const struct ica_video_reader *reader, int file,
                                   const struct ica_video_facts *facts, uint32_t side,
                                   struct ica_storyboard *out, struct ica_error *err)
{
    struct sampling sampling = {reader, file, facts, side, out, {0}};
    int64_t times_ms[ICA_MAX_VIDEO_FRAMES];
    size_t n = ica_storyboard_plan(facts->info.duration_ms, times_ms);
    int64_t last_ms = -1;
    bool reaches = true; /* decoding further has not yet fallen short of the time asked for */
    for (size_t i = 0; i < n; i++) {
        int64_t found_ms = add_frame(&sampling, times_ms[i], USUAL_PIXELS);
        bool is_stuck = found_ms >= 0 && found_ms <= last_ms + SAME_FRAME_MS && last_ms >= 0 &&
                        times_ms[i] - found_ms >= USUAL_KEY_GAP_MS;
        if (is_stuck && reaches) {
            reaches = add_frame(&sampling, times_ms[i], FALLBACK_PIXELS) >= times_ms[i];
        }
        last_ms = found_ms;
    }
    if (out->n == 0 || (reaches && ica_frame_is_blank(&out->frames[0].pixels))) {
        (void)add_frame(&sampling, out->n ? facts->info.duration_ms / 2 : 0, FALLBACK_PIXELS);
    }
    return goes_on(&sampling) && out->n > 0
               ? ICA_OK
               : ica_error_set(err, sampling.failure.status, "%s", sampling.failure.text);
}

bool ica_media_is_stretched(const struct ica_engine *engine, const struct ica_media_file *media)
{
    const struct ica_decode_request request = {
        .crop = {.short_side = ica_crop_decoded_side(engine->embedder->model.crop), .size = 1}};
    struct ica_decoded decoded = {0};
    bool is_stretched = !ica_media_decode(engine, media, request, &decoded, NULL) &&
                        (decoded.info.facts.traits & ICA_TRAIT_STRETCHED);
    ica_decoded_clear(&decoded);
    return is_stretched;
}

enum ica_status ica_media_frames(const struct ica_engine *engine,
                                 const struct ica_media_file *media, uint32_t side,
                                 struct ica_storyboard *out, struct ica_error *err)
{
    if (media->path) {
        struct ica_video_facts facts = {0};
        enum ica_status status = probe(engine, media, &facts, err);
        return status ? status : take_frames(engine->videos, media->fd, &facts, side, out, err);
    }
    struct ica_decoded decoded = {0};
    const struct ica_decode_request request = {
        .crop = engine->embedder->model.crop,
        .thumbnail_side = side <= ICA_MAX_PICTURE_SIDE ? side : ICA_MAX_THUMBNAIL_SIDE,
        .thumbnail_is_cut = side > ICA_MAX_PICTURE_SIDE};
    enum ica_status status = ica_media_decode(engine, media, request, &decoded, err);
    out->frames[out->n++].pixels = decoded.thumbnail;
    decoded.thumbnail = (struct ica_pixels){0};
    ica_decoded_clear(&decoded);
    return status;
}

enum ica_status ica_media_clip(const struct ica_engine *engine, const struct ica_media_file *video,
                               const struct ica_monitor *monitor, struct ica_buffer *out,
                               struct ica_error *err)
{
    struct ica_video_facts facts = {0};
    enum ica_status status = probe(engine, video, &facts, err);
    return status ? status : engine->videos->clip(video->fd, &facts, monitor, out, err);
}

/* ---- Decoding ---- */

enum ica_status ica_frames_model_input(const struct ica_storyboard *board, struct ica_crop crop,
                                       struct ica_pixels *out, struct ica_error *err)
{
    struct ica_storyboard squares = {.n = board->n};
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < board->n && !status; i++) {
        struct ica_pixels *square = &squares.frames[i].pixels;
        status =
            ica_resize_crop(&board->frames[i].pixels, ICA_ORIENTATION_UPRIGHT, crop, square, err);
        status = status || crop.rule != ICA_RESIZE_PAD ? status : ica_resize_pad(square, crop, err);
    }
    status = status ? status : ica_storyboard_stack(&squares, out, err);
    ica_storyboard_clear(&squares);
    return status;
}

static enum ica_status make_miniature(const struct ica_storyboard *board, uint32_t n_pixels,
                                      struct ica_decoded *out, struct ica_error *err)
{
    struct ica_pixels stack = {0};
    struct ica_pixels small = {0};
    enum ica_status status = ica_storyboard_stack(board, &stack, err);
    status = status
                 ? status
                 : ica_resize_fit(&stack, ica_miniature_side(stack.width, stack.height, n_pixels),
                                  &small, err);
    status = status ? status : ica_miniature_make(&out->miniature, &small, err);
    out->miniature.duration_ms = out->info.duration_ms;
    ica_pixels_clear(&small);
    ica_pixels_clear(&stack);
    return status;
}

/* Most videos are dated in UTC, and photos in local time. If the name has a local time, as most
 * Android phones write it, drop the date in its favour; else convert it to this machine's zone. */
static void localise_date(struct ica_image_info *info, const char *path)
{
    struct ica_image_info named = {0};
    struct tm here;
    int64_t moment_s;
    int64_t named_s;
    if (info->facts.date_kind == ICA_DATE_TAKEN || !ica_photo_clock_s(info, &moment_s)) {
        return;
    }
    ica_photo_take_name_date(&named, path);
    if (!*named.facts.utc_offset && ica_photo_clock_s(&named, &named_s) &&
        named_s % ICA_DAY_S != 0) {
        info->taken_at[0] = info->facts.utc_offset[0] = '\0';
        info->facts.date_kind = ICA_DATE_NONE;
    } else if (info->facts.date_kind == ICA_DATE_DIGITIZED &&
               localtime_r(&(time_t){(time_t)moment_s}, &here)) {
        (void)ica_photo_set_local_time(info, moment_s, here.tm_gmtoff);
        info->facts.date_kind = ICA_DATE_CHANGED; /* an export resets it, so Takeout's date wins */
    }
}

static enum ica_status decode_video(const struct ica_engine *engine,
                                    const struct ica_media_file *video,
                                    const struct ica_decode_request *request,
                                    struct ica_decoded *out, struct ica_error *err)
{
    struct ica_video_facts facts = {0};
    enum ica_status status = probe(engine, video, &facts, err);
    const struct ica_format *format = ica_format_by_suffix(video->path);
    out->info = facts.info;
    out->info.format = format ? format->name : "";
    out->info.foreign = true;
    out->quality.is_measured = request->assesses_quality;
    localise_date(&out->info, video->path);
    if (status || request->metadata_only) {
        return status;
    }
    struct ica_storyboard board = {0};
    uint32_t side = ica_frames_side_for(request->crop);
    side = side > request->thumbnail_side ? side : request->thumbnail_side;
    status = take_frames(engine->videos, video->fd, &facts, side, &board, err);
    status = status ? status : ica_frames_model_input(&board, request->crop, &out->model, err);
    if (!status && request->second_crop.size) {
        status = ica_frames_model_input(&board, request->second_crop, &out->second_model, err);
    }
    if (!status && request->thumbnail_side) {
        status = ica_resize_fit(ica_storyboard_cover(&board), request->thumbnail_side,
                                &out->thumbnail, err);
    }
    if (!status && request->miniature_pixels) {
        status = make_miniature(&board, request->miniature_pixels, out, err);
    }
    ica_storyboard_clear(&board);
    return status;
}

enum ica_status ica_media_decode(const struct ica_engine *engine,
                                 const struct ica_media_file *media,
                                 struct ica_decode_request request, struct ica_decoded *out,
                                 struct ica_error *err)
{
    request.turn = media->turn;
    request.bytes = media->content.data;
    request.size_bytes = media->content.size;
    return media->path ? decode_video(engine, media, &request, out, err)
                       : ica_decoder_decode(engine->decoder, &request, out, err);
}
