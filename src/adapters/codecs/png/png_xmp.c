/* SPDX-License-Identifier: Apache-2.0 */
/* PNG stores XMP in an iTXt chunk: keyword, compression flag and method, language, translated
 * keyword, text. */
#include "adapters/codecs/png/png_xmp.h"

#include <stdbool.h>
#include <string.h>

#include <zlib.h>

#include "adapters/codecs/png/png_chunks.h"

#define PIECE_BYTES 16384

/* Inflate into `packet`; appends nothing if the data is damaged or too large. */
static void unpack(const uint8_t *bytes, uint32_t size, struct ica_buffer *packet)
{
    z_stream stream = {.next_in = (z_const Bytef *)bytes, .avail_in = size};
    uint8_t piece[PIECE_BYTES];
    int code = inflateInit(&stream);
    while (code == Z_OK) {
        stream.next_out = piece;
        stream.avail_out = sizeof piece;
        code = inflate(&stream, Z_NO_FLUSH);
        if (ica_buffer_append(packet, piece, sizeof piece - stream.avail_out, NULL)) {
            code = Z_BUF_ERROR;
        }
    }
    (void)inflateEnd(&stream);
    if (code != Z_STREAM_END) {
        ica_buffer_clear(packet);
    }
}

/* What follows the next 0; NULL if there is none. */
static const uint8_t *after_text(const uint8_t *from, const uint8_t *end)
{
    const uint8_t *zero = from ? memchr(from, 0, (size_t)(end - from)) : NULL;
    return zero ? zero + 1 : NULL;
}

void ica_png_find_xmp(const uint8_t *bytes, size_t size, struct ica_buffer *packet)
{
    static const char name[] = "XML:com.adobe.xmp"; /* matched including its terminator */
    const uint8_t *data = NULL;
    uint32_t length;
    while ((data = ica_png_find_chunk(bytes, size, "iTXt", data, &length))) {
        const uint8_t *end = data + length;
        if (length < sizeof name + 2 || memcmp(data, name, sizeof name) != 0) {
            continue;
        }
        bool is_packed = data[sizeof name];
        const uint8_t *text = after_text(after_text(data + sizeof name + 2, end), end);
        if (text && is_packed) {
            unpack(text, (uint32_t)(end - text), packet);
        } else if (text) {
            (void)!ica_buffer_append(packet, text, (size_t)(end - text), NULL);
        }
        return;
    }
}
