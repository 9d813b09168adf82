/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/image/jpeg_size.h"

#define START_OF_IMAGE    0xd8
#define FIRST_FRAME       0xc0 /* baseline; extended and progressive follow */
#define LAST_LOSSY_FRAME  0xc2
#define LAST_FRAME        0xcf
#define HUFFMAN_TABLES    0xc4 /* in the range of frame markers, like the next two */
#define EXTENSION         0xc8
#define ARITHMETIC_TABLES 0xcc
#define START_OF_SCAN     0xda

#define MARKER_BYTES 2
#define SIZE_END     7 /* bytes of a frame segment's length, precision, height and width */

static uint32_t read_be16(const uint8_t *bytes)
{
    return (uint32_t)bytes[0] << 8 | bytes[1];
}

static bool is_frame(uint8_t marker)
{
    return marker >= FIRST_FRAME && marker <= LAST_FRAME && marker != HUFFMAN_TABLES &&
           marker != EXTENSION && marker != ARITHMETIC_TABLES;
}

bool ica_jpeg_size(const uint8_t *bytes, size_t size, uint32_t *width, uint32_t *height)
{
    if (size < MARKER_BYTES || bytes[0] != 0xff || bytes[1] != START_OF_IMAGE) {
        return false;
    }
    size_t at = MARKER_BYTES;
    while (size - at >= MARKER_BYTES + SIZE_END && bytes[at] == 0xff) {
        uint8_t marker = bytes[at + 1];
        if (marker == 0xff) { /* fill byte */
            at++;
            continue;
        }
        const uint8_t *segment = bytes + at + MARKER_BYTES;
        size_t length = read_be16(segment);
        if (is_frame(marker)) {
            *height = read_be16(segment + 3);
            *width = read_be16(segment + 5);
            return marker <= LAST_LOSSY_FRAME && *width && *height;
        }
        if (marker == START_OF_SCAN || length < 2 || length > size - at - MARKER_BYTES) {
            return false;
        }
        at += MARKER_BYTES + length;
    }
    return false;
}
