/* SPDX-License-Identifier: Apache-2.0 */
/* The blocks of a GIF (GIF89a specification, 17 to 27). */
#include "adapters/codecs/gif/gif_frames.h"

#define HEADER_BYTES       13
#define FRAME_BYTES        10
#define CONTROL_BYTES      8 /* size of a Graphic Control Extension */
#define EXTENSION          0x21
#define GRAPHIC_CONTROL    0xf9
#define FRAME              0x2c
#define TRAILER            0x3b
#define HAS_PALETTE        0x80
#define INTERLACED         0x40
#define NOTHING_IS_PAINTED (-1)

/* The order of an interlaced frame's rows (GIF89a specification, appendix E). */
static const struct {
    uint32_t first;
    uint32_t step;
} passes[] = {{0, 8}, {4, 8}, {2, 4}, {1, 2}};

static uint32_t read_le16(const uint8_t *bytes)
{
    return bytes[0] | (uint32_t)bytes[1] << 8;
}

/* Step over the palette at gif->at that `flags` announce; false if the file ends in it. */
static bool read_palette(struct ica_gif *gif, unsigned flags, struct ica_gif_palette *palette)
{
    if (!(flags & HAS_PALETTE)) {
        return true;
    }
    *palette = (struct ica_gif_palette){.rgb = gif->bytes + gif->at, .n = (size_t)2 << (flags & 7)};
    if (gif->size - gif->at < palette->n * 3) {
        return false;
    }
    gif->at += palette->n * 3;
    return true;
}

bool ica_gif_open(struct ica_gif *gif, const uint8_t *bytes, size_t size)
{
    *gif = (struct ica_gif){.bytes = bytes, .size = size, .at = HEADER_BYTES};
    if (size < HEADER_BYTES) {
        return false;
    }
    gif->width = read_le16(bytes + 6);
    gif->height = read_le16(bytes + 8);
    return read_palette(gif, bytes[10], &gif->palette);
}

/* Step over blocks of data up to the empty one that ends them. */
static void skip_data(struct ica_gif *gif)
{
    while (gif->at < gif->size) {
        size_t length = gif->bytes[gif->at++];
        if (length == 0) {
            return;
        }
        gif->at = gif->size - gif->at < length ? gif->size : gif->at + length;
    }
}

static void read_extension(struct ica_gif *gif, struct ica_gif_frame *frame)
{
    const uint8_t *block = gif->bytes + gif->at;
    if (gif->size - gif->at >= CONTROL_BYTES && block[1] == GRAPHIC_CONTROL && block[2] >= 4) {
        frame->disposal = block[3] >> 2 & 7;
        frame->transparent = block[3] & 1 ? block[6] : NOTHING_IS_PAINTED;
    }
    gif->at = gif->size - gif->at < 2 ? gif->size : gif->at + 2;
    skip_data(gif);
}

static enum ica_gif_step read_frame(struct ica_gif *gif, struct ica_gif_frame *frame)
{
    const uint8_t *block = gif->bytes + gif->at;
    if (gif->size - gif->at < FRAME_BYTES) {
        return ICA_GIF_CUT;
    }
    frame->left = read_le16(block + 1);
    frame->top = read_le16(block + 3);
    frame->width = read_le16(block + 5);
    frame->height = read_le16(block + 7);
    frame->interlaced = block[9] & INTERLACED;
    frame->palette = gif->palette;
    gif->at += FRAME_BYTES;
    if (!read_palette(gif, block[9], &frame->palette) || gif->at == gif->size) {
        return ICA_GIF_CUT;
    }
    frame->data = gif->bytes + gif->at;
    frame->size = gif->size - gif->at;
    gif->at++; /* the LZW minimum code size */
    skip_data(gif);
    return frame->palette.rgb && frame->width && frame->height ? ICA_GIF_FRAME : ICA_GIF_DAMAGED;
}

enum ica_gif_step ica_gif_next(struct ica_gif *gif, struct ica_gif_frame *frame)
{
    *frame = (struct ica_gif_frame){.transparent = NOTHING_IS_PAINTED};
    while (gif->at < gif->size) {
        switch (gif->bytes[gif->at]) {
        case EXTENSION:
            read_extension(gif, frame);
            break;
        case FRAME:
            return read_frame(gif, frame);
        case TRAILER:
            return ICA_GIF_END;
        case 0: /* some writers end a block twice */
            gif->at++;
            break;
        default:
            return ICA_GIF_DAMAGED;
        }
    }
    return ICA_GIF_CUT;
}

uint32_t ica_gif_place_of(const struct ica_gif_frame *frame, uint32_t i)
{
    for (size_t pass = 0; frame->interlaced && pass < sizeof passes / sizeof *passes; pass++) {
        uint32_t first = passes[pass].first;
        uint32_t step = passes[pass].step;
        uint32_t rows = frame->height > first ? (frame->height - first + step - 1) / step : 0;
        if (i < rows) {
            return first + i * step;
        }
        i -= rows;
    }
    return i;
}

uint32_t ica_gif_find_row(const struct ica_gif_frame *frame, uint32_t y)
{
    uint32_t before = 0;
    for (size_t pass = 0; frame->interlaced && pass < sizeof passes / sizeof *passes; pass++) {
        uint32_t first = passes[pass].first;
        uint32_t step = passes[pass].step;
        if (y >= first && (y - first) % step == 0) {
            return before + (y - first) / step;
        }
        before += frame->height > first ? (frame->height - first + step - 1) / step : 0;
    }
    return y;
}
