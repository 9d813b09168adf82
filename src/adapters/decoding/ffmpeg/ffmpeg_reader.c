/* SPDX-License-Identifier: Apache-2.0 */
/* Reads videos with ffprobe and ffmpeg. They parse untrusted files, so their output is checked like
 * a file's header. */
#include "adapters/decoding/ffmpeg/ffmpeg_reader.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/helper.h"
#include "domain/video/camcorder_date.h"
#include "support/files/video_facts.h"

#define MAX_SECONDS     30 /* per process; a frame of a 4K video takes under one */
#define CLIP_SIDE       1280
#define CLIP_SLOWNESS   10 /* processor seconds that a second of a clip may take */
#define MAX_PROBE_BYTES ((size_t)1 << 20)
#define MAX_TIME_BYTES  256 /* the text before a frame's pixels */
#define MAX_MS          2e9 /* 23 days */
#define MIN_FRAMES      8   /* fewer frames beyond a key frame show nothing new */
#define INVALID_DATA    "Invalid data found when processing input"
#define TIME_KEY        "pts_time:"
#define TIME_END        "\nchosen=1\n"

/* The video is the standard input. Playlists and other formats that name further files are not
 * among the allowed ones. */
#define INPUT                                                                                      \
    "-v", "error", "-threads", "1", "-protocol_whitelist", "file", "-format_whitelist",            \
        "mov,matroska,avi,mpeg,mpegts,mpegvideo,asf,flv,ogg,dv", "-i", "/dev/stdin"

/* Without this, HDR frames are washed out. */
#define TONE_MAPPING                                                                               \
    ",zscale=t=linear:npl=100,format=gbrpf32le,zscale=p=bt709,tonemap=hable:desat=0,"              \
    "zscale=t=iec61966-2-1"

/* At most about 30 frames a second reach the slow filters. */
#define THIN_OUT "select='isnan(prev_selected_t)+gte(t-prev_selected_t,0.03)'"

static bool is_installed(void)
{
    char path[PATH_MAX];
    return ica_tool_find("ffmpeg", path) && ica_tool_find("ffprobe", path);
}

static enum ica_status run(const char *const arguments[], int file, unsigned seconds,
                           const struct ica_monitor *monitor, struct ica_buffer *output,
                           struct ica_error *err)
{
    const struct ica_tool_call call = {
        .arguments = arguments, .file = file, .seconds = seconds, .monitor = monitor};
    struct ica_error failure = {0};
    enum ica_status status = ica_tool_run(&call, output, &failure);
    if (strstr(failure.text, INVALID_DATA)) {
        return ica_error_set(err, ICA_ECORRUPT,
                             "The file is damaged, or this FFmpeg cannot read it. %s",
                             failure.text);
    }
    return status ? ica_error_set(err, status, "%s", failure.text) : ICA_OK;
}

/* ---- Metadata ---- */

/* The first of two members that exists, or "". */
static const char *text_of(const json_t *object, const char *key, const char *other_key)
{
    const char *text = json_string_value(json_object_get(object, key));
    text = text || !other_key ? text : json_string_value(json_object_get(object, other_key));
    return text ? text : "";
}

/* A time that is not marked as UTC is what the camera's clock showed. A year alone is more often
 * that of a film's or a song's release. */
static void read_date(const char *text, struct ica_image_info *info)
{
    struct ica_image_info clock = {0};
    size_t size = strlen(text);
    size_t day = strlen("2011-07-16");
    enum ica_date_kind kind = size < day              ? ICA_DATE_NONE
                              : size == day           ? ICA_DATE_CHANGED
                              : text[size - 1] == 'Z' ? ICA_DATE_DIGITIZED
                                                      : ICA_DATE_TAKEN;
    ica_photo_take_date(&clock, kind, text, size, NULL, 0);
    ica_camcorder_take_clock(info, &clock);
}

static void read_tags(const json_t *tags, struct ica_image_info *info)
{
    const char *taken = text_of(tags, "com.apple.quicktime.creationdate", NULL);
    ica_photo_take_date(info, ICA_DATE_TAKEN, taken, strlen(taken), NULL, 0);
    read_date(text_of(tags, "creation_time", NULL), info);
    read_date(text_of(tags, "date", "DATE"), info);

    const char *make = text_of(tags, "com.apple.quicktime.make", "com.android.manufacturer");
    const char *model = text_of(tags, "com.apple.quicktime.model", "com.android.model");
    ica_photo_take_camera(&info->facts, make, strlen(make), model, strlen(model));

    /* ISO 6709: "+38.7223-009.1393+012.000/" */
    char *end = NULL;
    double latitude =
        strtod(text_of(tags, "com.apple.quicktime.location.ISO6709", "location"), &end);
    if (*end == '+' || *end == '-') {
        ica_photo_take_place(&info->facts, latitude, strtod(end, NULL));
    }
}

/* The size as players show it: with square pixels, and upright. False if there is none. */
static bool read_size(const json_t *stream, struct ica_image_info *info)
{
    double width = json_number_value(json_object_get(stream, "width"));
    double height = json_number_value(json_object_get(stream, "height"));
    char *end = NULL;
    double across = strtod(text_of(stream, "sample_aspect_ratio", NULL), &end);
    double down = *end == ':' ? strtod(end + 1, NULL) : 0;
    width = across > 0 && down > 0 ? round(width * across / down) : width;
    if (!(width >= 1 && width <= ICA_MAX_SIDE && height >= 1 && height <= ICA_MAX_SIDE)) {
        return false;
    }
    const json_t *side_data = json_object_get(stream, "side_data_list");
    bool is_turned = false;
    for (size_t i = 0; i < json_array_size(side_data); i++) {
        const json_t *degrees = json_object_get(json_array_get(side_data, i), "rotation");
        is_turned |= json_integer_value(degrees) % 180 != 0;
    }
    info->width = (uint32_t)(is_turned ? height : width);
    info->height = (uint32_t)(is_turned ? width : height);
    info->orientation = ICA_ORIENTATION_UPRIGHT;
    return true;
}

static enum ica_status read_facts(const json_t *json, struct ica_video_facts *out,
                                  struct ica_error *err)
{
    const json_t *stream = json_array_get(json_object_get(json, "streams"), 0);
    const json_t *format = json_object_get(json, "format");
    if (!format) {
        return ica_error_set(err, ICA_EUNAVAILABLE,
                             "ffprobe failed: its output is not understood.");
    }
    if (!read_size(stream, &out->info)) {
        return ica_error_set(err, ICA_ECORRUPT, "The video has no picture.");
    }
    const char *transfer = text_of(stream, "color_transfer", NULL);
    double duration_ms = 1000 * strtod(text_of(format, "duration", NULL), NULL);
    out->is_hdr = strcmp(transfer, "smpte2084") == 0 || strcmp(transfer, "arib-std-b67") == 0;
    out->info.duration_ms = (uint32_t)fmin(fmax(round(duration_ms), 1), MAX_MS);
    read_tags(json_object_get(format, "tags"), &out->info);
    return ICA_OK;
}

static enum ica_status probe(int file, struct ica_video_facts *out, struct ica_error *err)
{
    static const char *const arguments[] = {"ffprobe",      "-of",           "json",
                                            "-show_format", "-show_streams", "-select_streams",
                                            "V:0",          INPUT,           NULL};
    struct ica_buffer output = {.max_bytes = MAX_PROBE_BYTES};
    enum ica_status status = run(arguments, file, MAX_SECONDS, NULL, &output, err);
    json_t *json = status ? NULL : json_loadb(ica_buffer_text(&output), output.size, 0, NULL);
    ica_video_read_date(file, &out->info);
    status = status ? status : read_facts(json, out, err);
    json_decref(json);
    ica_buffer_clear(&output);
    return status;
}

/* ---- Frames ---- */

/* Goes before scaling, which would mix the two fields. The filter changes only frames that are
 * marked as interlaced, but refuses any tiny one. */
static const char *deinterlacing(uint32_t width, uint32_t height)
{
    return width >= 8 && height >= 8 ? "yadif=deint=interlaced," : "";
}

/* The output is the frame's time as text, relative to the requested one, and then its pixels. */
static enum ica_status read_frame(const struct ica_buffer *output, int64_t requested_ms,
                                  struct ica_video_frame *out, struct ica_error *err)
{
    size_t size = out->pixels.height * ica_pixels_row_bytes(&out->pixels);
    const char *text = ica_buffer_text(output);
    const char *time = strstr(text, TIME_KEY);
    const char *end = strstr(text, TIME_END);
    if (!time || !end || (size_t)(end - text) + strlen(TIME_END) + size != output->size) {
        return ica_error_set(err, ICA_EUNAVAILABLE,
                             "ffmpeg failed: its output is not a whole frame.");
    }
    double time_ms = (double)requested_ms + 1000 * strtod(time + strlen(TIME_KEY), NULL);
    out->time_ms = (int64_t)fmin(fmax(ceil(time_ms), 0), MAX_MS);
    memcpy(out->pixels.samples, output->data + output->size - size, size);
    return ICA_OK;
}

static enum ica_status decode(int file, struct ica_frame_request request, uint64_t n_frames,
                              bool maps_tones, struct ica_video_frame *out, struct ica_error *err)
{
    char time[32];
    char filters[512];
    (void)snprintf(time, sizeof time, "%" PRId64 "ms", request.time_ms);
    /* After the seek, the frames before the requested time have negative times. FFmpeg would drop
     * such a frame, and no option against that exists in every version, so its time is reset. */
    (void)snprintf(filters, sizeof filters,
                   "select='gte(t,0)+gte(n,%" PRIu64 ")',trim=end_frame=1,"
                   "metadata=add:key=chosen:value=1,metadata=print:key=chosen:file=-:direct=1,"
                   "setpts=0,%sscale=%u:%u%s",
                   n_frames, deinterlacing(out->pixels.width, out->pixels.height),
                   out->pixels.width, out->pixels.height,
                   maps_tones ? ",format=yuv444p16le" TONE_MAPPING : "");
    /* clang-format off */
    const char *const arguments[] = {
        "ffmpeg", "-nostdin", "-filter_threads", "1", "-skip_loop_filter", "all",
        "-noaccurate_seek", "-ss", time, INPUT,
        "-map", "0:V:0", "-vf", filters, "-frames:v", "1", "-threads", "1",
        "-pix_fmt", "rgb24", "-f", "rawvideo", "-", NULL};
    /* clang-format on */
    struct ica_buffer output;
    ica_buffer_init(&output,
                    MAX_TIME_BYTES + out->pixels.height * ica_pixels_row_bytes(&out->pixels));
    enum ica_status status = run(arguments, file, MAX_SECONDS, NULL, &output, err);
    status = status ? status : read_frame(&output, request.time_ms, out, err);
    ica_buffer_clear(&output);
    return status;
}

static enum ica_status frame(int file, const struct ica_video_facts *facts,
                             struct ica_frame_request request, struct ica_video_frame *out,
                             struct ica_error *err)
{
    double width = facts->info.width;
    double height = facts->info.height;
    double scale = fmin(1, request.side / fmax(width, height));
    uint64_t n_frames = request.max_pixels / ((uint64_t)facts->info.width * facts->info.height);
    n_frames = n_frames < MIN_FRAMES ? 0 : n_frames;
    enum ica_status status =
        ica_pixels_init(&out->pixels, (uint32_t)fmax(1, round(width * scale)),
                        (uint32_t)fmax(1, round(height * scale)), ICA_PIXELS_RGB, err);
    status = status ? status : decode(file, request, n_frames, facts->is_hdr, out, err);
    if (status == ICA_EUNAVAILABLE && facts->is_hdr) { /* not every ffmpeg has the filter zscale */
        status = decode(file, request, n_frames, false, out, err);
    }
    if (status) {
        ica_pixels_clear(&out->pixels);
    }
    return status;
}

/* ---- Clips ---- */

static enum ica_status convert(int file, const struct ica_image_info *info, bool maps_tones,
                               const struct ica_monitor *monitor, struct ica_buffer *out,
                               struct ica_error *err)
{
    /* H.264 needs even sides. */
    double half = fmin(1, CLIP_SIDE / fmax(info->width, info->height)) / 2;
    char filters[512];
    (void)snprintf(filters, sizeof filters, "%s" THIN_OUT ",scale=%.0f:%.0f,setsar=1%s",
                   deinterlacing(info->width, info->height), 2 * fmax(1, round(info->width * half)),
                   2 * fmax(1, round(info->height * half)),
                   maps_tones ? ",format=yuv444p16le" TONE_MAPPING ":m=bt709:r=tv" : "");
    /* The output is a pipe, in which the index cannot be written last, so the file is fragmented.
     */
    /* clang-format off */
    const char *const arguments[] = {
        "ffmpeg", "-nostdin", "-filter_threads", "1", INPUT,
        "-map", "0:V:0", "-map", "0:a:0?", "-map_metadata", "-1", "-map_chapters", "-1",
        "-vf", filters, "-fpsmax", "30", "-pix_fmt", "yuv420p", "-threads", "1",
        "-c:v", "libx264", "-preset", "veryfast", "-maxrate", "3M", "-bufsize", "6M", "-g", "60",
        "-c:a", "aac", "-ac", "2",
        "-movflags", "frag_keyframe+empty_moov+default_base_moof", "-f", "mp4", "-", NULL};
    /* clang-format on */
    return run(arguments, file, MAX_SECONDS + info->duration_ms / 1000 * CLIP_SLOWNESS, monitor,
               out, err);
}

static enum ica_status clip(int file, const struct ica_video_facts *facts,
                            const struct ica_monitor *monitor, struct ica_buffer *out,
                            struct ica_error *err)
{
    if (facts->info.duration_ms > ICA_MAX_CLIP_MINUTES * 60 * 1000) {
        return ica_error_set(err, ICA_ETOOLARGE, "The video is longer than %d minutes.",
                             ICA_MAX_CLIP_MINUTES);
    }
    enum ica_status status = convert(file, &facts->info, facts->is_hdr, monitor, out, err);
    if (status == ICA_EUNAVAILABLE && facts->is_hdr) {
        ica_buffer_clear(out);
        status = convert(file, &facts->info, false, monitor, out, err);
    }
    return status;
}

const struct ica_video_reader ica_ffmpeg_reader = {
    .is_installed = is_installed, .probe = probe, .frame = frame, .clip = clip};
