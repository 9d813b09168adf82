/* SPDX-License-Identifier: Apache-2.0 */
/* Parses a GIF: its canvas, its frames one after the other, and their LZW data. */
#ifndef ICA_ADAPTERS_CODECS_GIF_GIF_FRAMES_H
#define ICA_ADAPTERS_CODECS_GIF_GIF_FRAMES_H

#include <stddef.h>
#include <stdint.h>

/* ---- Blocks ---- */

/* The blocks of a GIF: its canvas and its frames, one after the other. */

struct ica_gif_palette {
    const uint8_t *rgb; /* NULL if there is none */
    size_t n;
};

enum ica_gif_disposal { /* how a frame is disposed of before the next one */
                        ICA_GIF_CLEAR = 2,
                        ICA_GIF_RESTORE = 3,
};

struct ica_gif_frame {
    uint32_t left;
    uint32_t top;
    uint32_t width;
    uint32_t height;
    bool interlaced;
    unsigned disposal;
    int transparent; /* transparent palette index, or -1 */
    struct ica_gif_palette palette;
    const uint8_t *data; /* compressed with LZW */
    size_t size;         /* bytes from `data` to the end of the file */
};

struct ica_gif {
    uint32_t width; /* canvas width, as the header declares it */
    uint32_t height;
    struct ica_gif_palette palette;
    const uint8_t *bytes;
    size_t size;
    size_t at; /* offset of the next block */
};

/* What comes next in a file. */
enum ica_gif_step {
    ICA_GIF_FRAME,
    ICA_GIF_END,
    ICA_GIF_CUT, /* the file is truncated */
    ICA_GIF_DAMAGED,
};

/* Read the header; false if the file ends in it. Borrows `bytes`. */
bool ica_gif_open(struct ica_gif *gif, const uint8_t *bytes, size_t size);

/* Go to the next frame. */
enum ica_gif_step ica_gif_next(struct ica_gif *gif, struct ica_gif_frame *frame);

/* Interlacing: map the `i`th stored row to its y coordinate, and `y` back to the stored row. */
uint32_t ica_gif_place_of(const struct ica_gif_frame *frame, uint32_t i);
uint32_t ica_gif_find_row(const struct ica_gif_frame *frame, uint32_t y);

/* ---- LZW decompression for GIF ---- */

/* Decompress a frame's data, which begins with the minimum code size, into at most `n` palette
 * indexes. Returns their count: fewer than `n` if the data ends early. `*damaged` says whether a
 * code was invalid. */
size_t ica_gif_unpack(const uint8_t *data, size_t size, uint8_t *indexes, size_t n, bool *damaged);

#endif
