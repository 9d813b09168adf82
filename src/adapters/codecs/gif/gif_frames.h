/* SPDX-License-Identifier: Apache-2.0 */
/* The blocks of a GIF: its canvas and its frames, one after the other. */
#ifndef ICA_ADAPTERS_CODECS_GIF_GIF_FRAMES_H
#define ICA_ADAPTERS_CODECS_GIF_GIF_FRAMES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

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
    const uint8_t *data; /* compressed: see gif_lzw.h */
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

#endif
