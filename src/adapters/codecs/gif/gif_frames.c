/* SPDX-License-Identifier: Apache-2.0 */
/* Parses a GIF: its canvas, its frames one after the other, and their LZW data. */
#include "adapters/codecs/gif/gif_frames.h"

#include "base/byte_order.h"
#include "base/memory.h"

/* ---- Blocks (GIF89a specification, sections 17 to 27) ---------------------------------------- */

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
    gif->width = ica_little_endian(bytes + 6, 2);
    gif->height = ica_little_endian(bytes + 8, 2);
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
    frame->left = ica_little_endian(block + 1, 2);
    frame->top = ica_little_endian(block + 3, 2);
    frame->width = ica_little_endian(block + 5, 2);
    frame->height = ica_little_endian(block + 7, 2);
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
    for (size_t pass = 0; frame->interlaced && pass < ICA_ARRAY_LEN(passes); pass++) {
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
    for (size_t pass = 0; frame->interlaced && pass < ICA_ARRAY_LEN(passes); pass++) {
        uint32_t first = passes[pass].first;
        uint32_t step = passes[pass].step;
        if (y >= first && (y - first) % step == 0) {
            return before + (y - first) / step;
        }
        before += frame->height > first ? (frame->height - first + step - 1) / step : 0;
    }
    return y;
}

/* ---- LZW decompression ----------------------------------------------------------------------- */

/* LZW with variable-length codes (GIF89a, appendix F). A code's string ("text") has always been
 * output before: it is an earlier code's string plus the following pixel. So the table holds ranges
 * of the output instead of strings. Minimum code sizes above 8 occur in practice, although the
 * specification does not allow them. */

#define MAX_CODE_BITS 12u
#define MAX_CODES     (1u << MAX_CODE_BITS)

/* Reads bits, least significant first, from length-prefixed blocks. */
struct bits {
    const uint8_t *data;
    const uint8_t *end;
    size_t block; /* bytes left in the current block */
    uint32_t value;
    unsigned count;
};

struct text {
    uint32_t begin;
    uint32_t length;
};

static bool read_byte(struct bits *bits)
{
    if (bits->block == 0) {
        if (bits->data == bits->end || *bits->data == 0) {
            return false;
        }
        bits->block = *bits->data++;
    }
    if (bits->data == bits->end) {
        return false;
    }
    bits->value |= (uint32_t)*bits->data++ << bits->count;
    bits->count += 8;
    bits->block--;
    return true;
}

static bool read_code(struct bits *bits, unsigned size, uint32_t *code)
{
    while (bits->count < size) {
        if (!read_byte(bits)) {
            return false;
        }
    }
    *code = bits->value & ((1u << size) - 1);
    bits->value >>= size;
    bits->count -= size;
    return true;
}

size_t ica_gif_unpack(const uint8_t *data, size_t size, uint8_t *indexes, size_t n, bool *damaged)
{
    struct text texts[MAX_CODES];
    unsigned root_bits = size ? *data : 0;
    *damaged = size && (root_bits == 0 || root_bits >= MAX_CODE_BITS);
    if (size == 0 || *damaged) {
        return 0;
    }
    struct bits bits = {.data = data + 1, .end = data + size};
    const uint32_t clear = 1u << root_bits;
    uint32_t next = clear + 2; /* the code that the next text gets */
    unsigned code_bits = root_bits + 1;
    struct text last = {0}; /* the text of the code before; empty after a clear */
    size_t done = 0;
    uint32_t code;
    while (done < n && read_code(&bits, code_bits, &code) && code != clear + 1) {
        if (code == clear) {
            next = clear + 2;
            code_bits = root_bits + 1;
            last.length = 0;
            continue;
        }
        /* The new text is the last one and the pixel that follows it, which is written below. */
        if (last.length && next < MAX_CODES) {
            texts[next++] = (struct text){last.begin, last.length + 1};
            code_bits += next == 1u << code_bits && code_bits < MAX_CODE_BITS;
        }
        if (code >= next) {
            *damaged = true;
            return done;
        }
        last = (struct text){(uint32_t)done, 1};
        if (code < clear) {
            indexes[done++] = (uint8_t)code;
            continue;
        }
        last.length = texts[code].length;
        for (size_t i = 0; i < last.length && done < n; i++) {
            indexes[done++] = indexes[texts[code].begin + i];
        }
    }
    return done;
}
