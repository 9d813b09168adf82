/* SPDX-License-Identifier: Apache-2.0 */
/* GIF, read here for libraries refuse too much: frames are painted on a transparent canvas, as a
 * browser does it, until one shows something; nearly always that is the first. */
#include "adapters/codecs/gif/gif_codec.h"

#include <stdlib.h>
#include <string.h>

#include "adapters/codecs/gif/gif_frames.h"
#include "base/memory.h"
#include "domain/image/frame_choice.h"

#define RGBA 4 /* samples of a pixel */
/* Of larger animations only the first frame is looked at. */
#define MAX_ANIMATION_PIXELS (UINT64_C(1) << 25)

static const char ends_early[] = "The GIF file is truncated.";
static const char is_damaged[] = "The GIF data is damaged.";

struct canvas {
    uint32_t width;
    uint32_t height;
    size_t size_bytes;
    uint8_t *shown; /* RGBA; bare pixels are all 0 */
    uint8_t *kept;  /* what the next frame is painted on; NULL if there is none to be looked at */
};

static bool sniff(const uint8_t *bytes, size_t size)
{
    return size >= 6 && (memcmp(bytes, "GIF87a", 6) == 0 || memcmp(bytes, "GIF89a", 6) == 0);
}

/* The first frame. The canvas grows to hold it: some writers leave the canvas at 0 x 0. */
static enum ica_status open_file(const uint8_t *bytes, size_t size, struct ica_gif *gif,
                                 struct ica_gif_frame *frame, struct ica_error *err)
{
    if (!ica_gif_open(gif, bytes, size)) {
        return ica_error_set(err, ICA_ECORRUPT, "%s", ends_early);
    }
    switch (ica_gif_next(gif, frame)) {
    case ICA_GIF_FRAME:
        break;
    case ICA_GIF_END:
        return ica_error_set(err, ICA_ECORRUPT, "The GIF file contains no image.");
    case ICA_GIF_CUT:
        return ica_error_set(err, ICA_ECORRUPT, "%s", ends_early);
    default:
        return ica_error_set(err, ICA_ECORRUPT, "%s", is_damaged);
    }
    uint32_t right = frame->left + frame->width;
    uint32_t bottom = frame->top + frame->height;
    gif->width = gif->width < right ? right : gif->width;
    gif->height = gif->height < bottom ? bottom : gif->height;
    return ICA_OK;
}

/* Whether frames after the first can be looked at. */
static bool is_animation(const struct ica_gif *gif)
{
    struct ica_gif rest = *gif;
    struct ica_gif_frame frame;
    return (uint64_t)gif->width * gif->height <= MAX_ANIMATION_PIXELS &&
           ica_gif_next(&rest, &frame) == ICA_GIF_FRAME;
}

static enum ica_status read_header(const uint8_t *bytes, size_t size, struct ica_image_info *info,
                                   struct ica_error *err)
{
    struct ica_gif gif;
    struct ica_gif_frame frame;
    enum ica_status status = open_file(bytes, size, &gif, &frame, err);
    if (status) {
        return status;
    }
    uint64_t canvases = is_animation(&gif) ? 2 : 1;
    *info = (struct ica_image_info){.format = ica_gif_codec.name,
                                    .width = gif.width,
                                    .height = gif.height,
                                    .orientation = ICA_ORIENTATION_UPRIGHT,
                                    .decode_bytes =
                                        (uint64_t)gif.width * gif.height * (1 + canvases * RGBA)};
    return ICA_OK;
}

/* Paint what lies on the canvas of one row. */
static void paint_row(const struct ica_gif_frame *frame, const uint8_t *indexes, uint32_t y,
                      struct canvas *canvas)
{
    uint64_t row = (uint64_t)frame->top + y;
    if (row >= canvas->height || frame->left >= canvas->width) {
        return;
    }
    uint32_t room = canvas->width - frame->left;
    uint32_t columns = frame->width < room ? frame->width : room;
    uint8_t *pixel = canvas->shown + (row * canvas->width + frame->left) * RGBA;
    for (uint32_t x = 0; x < columns; x++, pixel += RGBA) {
        if (indexes[x] != frame->transparent && indexes[x] < frame->palette.n) {
            memcpy(pixel, frame->palette.rgb + indexes[x] * 3u, 3);
            pixel[3] = 255;
        }
    }
}

/* Unpack the frame into `indexes`. Returns how many of its rows the file has; `*damaged` if its
 * data makes no sense. */
static uint32_t unpack(const struct ica_gif_frame *frame, uint8_t *indexes, bool *damaged)
{
    size_t n = (size_t)frame->width * frame->height;
    return (uint32_t)(ica_gif_unpack(frame->data, frame->size, indexes, n, damaged) / frame->width);
}

/* Paint the `rows` that there are of the frame. */
static void paint(const struct ica_gif_frame *frame, const uint8_t *indexes, uint32_t rows,
                  struct canvas *canvas)
{
    for (uint32_t i = 0; i < rows; i++) {
        uint32_t y = ica_gif_place_of(frame, i);
        paint_row(frame, indexes + (size_t)i * frame->width, y, canvas);
        /* Of an interlaced frame that is cut, the rows of the last pass look like those above. */
        if (frame->interlaced && rows < frame->height && y % 2 == 0 && y + 1 < frame->height) {
            paint_row(frame, indexes + (size_t)i * frame->width, y + 1, canvas);
        }
    }
}

static void put_canvas(const struct canvas *canvas, uint32_t rows, struct ica_raster_sink *sink)
{
    ica_raster_sink_restart(sink);
    for (uint32_t y = 0; y < rows; y++) {
        ica_raster_sink_rgba_row(sink, canvas->shown + (size_t)y * canvas->width * RGBA, true);
    }
}

/* Leave the canvas as the next frame finds it. */
static void dispose(const struct ica_gif_frame *frame, struct canvas *canvas)
{
    if (frame->disposal == ICA_GIF_RESTORE) {
        memcpy(canvas->shown, canvas->kept, canvas->size_bytes);
        return;
    }
    for (uint64_t y = frame->top; frame->disposal == ICA_GIF_CLEAR && y < canvas->height &&
                                  y < (uint64_t)frame->top + frame->height;
         y++) {
        uint32_t left = frame->left < canvas->width ? frame->left : canvas->width;
        uint32_t columns = canvas->width - left;
        columns = columns < frame->width ? columns : frame->width;
        memset(canvas->shown + (y * canvas->width + left) * RGBA, 0, (size_t)columns * RGBA);
    }
    memcpy(canvas->kept, canvas->shown, canvas->size_bytes);
}

/* Put a later frame into the sink if the first shows nothing. */
static void put_later_frame(struct ica_gif *gif, struct ica_gif_frame *frame, uint8_t *indexes,
                            struct canvas *canvas, struct ica_raster_sink *sink)
{
    struct ica_frame_choice choice = {0};
    size_t n = (size_t)canvas->width * canvas->height;
    bool damaged = false;
    bool more = ica_frame_choice_look(&choice, canvas->shown, n);
    while (more) {
        dispose(frame, canvas);
        if (ica_gif_next(gif, frame) != ICA_GIF_FRAME ||
            (uint64_t)frame->width * frame->height > n ||
            unpack(frame, indexes, &damaged) < frame->height || damaged) {
            return;
        }
        paint(frame, indexes, frame->height, canvas);
        more = ica_frame_choice_look(&choice, canvas->shown, n);
        if (choice.take) {
            put_canvas(canvas, canvas->height, sink);
        }
    }
}

/* Keep what there is of a first frame that has only `rows`. */
static enum ica_status end_early(const struct ica_gif_frame *frame, uint32_t rows,
                                 const struct canvas *canvas, struct ica_raster_sink *sink,
                                 struct ica_error *err)
{
    if (frame->interlaced && rows >= frame->height - rows) {
        put_canvas(canvas, canvas->height, sink);
        sink->incomplete = true;
        return ica_raster_sink_end(sink, err);
    }
    put_canvas(canvas, frame->interlaced || rows == 0 ? 0 : frame->top + rows, sink);
    return ica_raster_sink_end_early(sink) ? ICA_OK
                                           : ica_error_set(err, ICA_ECORRUPT, "%s", ends_early);
}

/* Frames on a canvas; `indexes` has the `rows` of the first. */
static enum ica_status decode_frames(struct ica_gif *gif, struct ica_gif_frame *frame,
                                     uint8_t *indexes, uint32_t rows, struct ica_raster_sink *sink,
                                     struct ica_error *err)
{
    size_t n = (size_t)gif->width * gif->height;
    bool animated = is_animation(gif);
    struct canvas canvas = {.width = gif->width,
                            .height = gif->height,
                            .size_bytes = n * RGBA,
                            .shown = ica_array_new(n, RGBA),
                            .kept = animated ? ica_array_new(n, RGBA) : NULL};
    enum ica_status status =
        canvas.shown && (canvas.kept || !animated)
            ? ica_raster_sink_begin_rgba(sink, gif->width, gif->height, true, err)
            : ica_error_nomem(err, "a GIF");
    if (!status) {
        paint(frame, indexes, rows, &canvas);
        if (rows < frame->height) {
            status = end_early(frame, rows, &canvas, sink, err);
        } else {
            put_canvas(&canvas, canvas.height, sink);
            if (animated) {
                put_later_frame(gif, frame, indexes, &canvas, sink);
            }
            status = ica_raster_sink_end(sink, err);
        }
    }
    free(canvas.shown);
    free(canvas.kept);
    return status;
}

/* Whether the frame, of which there are `rows`, is all of the picture and hides the ground: most
 * need no canvas. */
static bool is_plain(const struct ica_gif *gif, const struct ica_gif_frame *frame,
                     const uint8_t *indexes, uint32_t rows)
{
    bool whole = frame->left == 0 && frame->top == 0 && frame->width == gif->width &&
                 frame->height == gif->height && (rows == frame->height || !frame->interlaced);
    size_t n = (size_t)frame->width * rows;
    uint8_t highest = 0;
    for (size_t i = 0; i < n && whole; i++) {
        highest = indexes[i] > highest ? indexes[i] : highest;
    }
    return whole && frame->transparent < 0 && highest < frame->palette.n && !is_animation(gif);
}

static enum ica_status decode_plain(const struct ica_gif_frame *frame, const uint8_t *indexes,
                                    uint32_t rows, struct ica_raster_sink *sink,
                                    struct ica_error *err)
{
    enum ica_status status =
        ica_raster_sink_begin_rgba(sink, frame->width, frame->height, false, err);
    for (uint32_t y = 0; y < rows && !status; y++) {
        const uint8_t *from = indexes + (size_t)ica_gif_find_row(frame, y) * frame->width;
        uint8_t *row = ica_raster_sink_next(sink);
        for (size_t x = 0; x < frame->width; x++) {
            memcpy(row + x * ICA_PIXELS_RGB, frame->palette.rgb + from[x] * ICA_PIXELS_RGB,
                   ICA_PIXELS_RGB);
        }
        ica_raster_sink_row(sink, row);
    }
    if (!status && rows < frame->height && !ica_raster_sink_end_early(sink)) {
        status = ica_error_set(err, ICA_ECORRUPT, "%s", ends_early);
    }
    return status;
}

static enum ica_status decode(const uint8_t *bytes, size_t size, const struct ica_image_info *info,
                              struct ica_raster_sink *sink, struct ica_error *err)
{
    struct ica_gif gif;
    struct ica_gif_frame frame;
    (void)info;
    enum ica_status status = open_file(bytes, size, &gif, &frame, err);
    if (status) {
        return status;
    }
    uint8_t *indexes = ica_array_new((size_t)gif.width * gif.height, 1);
    if (!indexes) {
        return ica_error_nomem(err, "a GIF");
    }
    bool damaged = false;
    uint32_t rows = unpack(&frame, indexes, &damaged);
    status = damaged ? ica_error_set(err, ICA_ECORRUPT, "%s", is_damaged)
             : is_plain(&gif, &frame, indexes, rows)
                 ? decode_plain(&frame, indexes, rows, sink, err)
                 : decode_frames(&gif, &frame, indexes, rows, sink, err);
    free(indexes);
    return status;
}

const struct ica_codec ica_gif_codec = {
    .name = "gif", .sniff = sniff, .read_header = read_header, .decode = decode};
