/* SPDX-License-Identifier: Apache-2.0 */
/* Finds and repairs the chunks of a PNG, and extracts its XMP, without libspng. */
#include "adapters/codecs/png/png_chunks.h"

#include <stdlib.h>
#include <string.h>
#include <zlib.h>

#include "base/byte_order.h"

/* ---- Chunks ---- */

/* Each chunk gets a rank from PNG's ordering rules; in a valid file, ranks never decrease. */

#define HEADER_BYTES   8 /* length and type */
#define CHECKSUM_BYTES 4

enum rank {
    FIRST,
    PALETTE,
    NEEDS_PALETTE,
    PIXELS,
    AFTER_PIXELS,
    LAST,
};

struct chunk {
    const uint8_t *bytes;
    size_t length; /* bytes of data present in the file */
    size_t end;    /* file offset after the chunk */
    enum rank rank;
    bool cut;
};

const uint8_t *ica_png_find_chunk(const uint8_t *bytes, size_t size, const char name[4],
                                  const uint8_t *previous, uint32_t *length)
{
    size_t offset = previous ? (size_t)(previous - bytes) +
                                   ica_big_endian(previous - HEADER_BYTES, 4) + CHECKSUM_BYTES
                             : ICA_PNG_SIGNATURE_BYTES;
    while (size - offset >= ICA_PNG_CHUNK_OVERHEAD) {
        const uint8_t *data = bytes + offset + HEADER_BYTES;
        *length = (uint32_t)ica_big_endian(bytes + offset, 4);
        if (*length > size - offset - ICA_PNG_CHUNK_OVERHEAD) {
            return NULL;
        }
        if (memcmp(data - 4, name, 4) == 0) {
            return data;
        }
        offset += *length + ICA_PNG_CHUNK_OVERHEAD;
    }
    return NULL;
}

static bool is_type(const uint8_t *type, const char *name)
{
    return memcmp(type, name, 4) == 0;
}

/* The rank of a chunk after one of rank `before`. Chunks that may appear anywhere stay in place. */
static enum rank rank_of(const uint8_t *type, enum rank before)
{
    if (is_type(type, "IHDR")) {
        return FIRST;
    }
    if (is_type(type, "PLTE")) {
        return PALETTE;
    }
    if (is_type(type, "IDAT")) {
        return PIXELS;
    }
    if (is_type(type, "IEND")) {
        return LAST;
    }
    if (before >= PIXELS) {
        return AFTER_PIXELS;
    }
    bool needs_palette = is_type(type, "tRNS") || is_type(type, "bKGD") || is_type(type, "hIST");
    return needs_palette ? NEEDS_PALETTE : before;
}

/* Go on to the next chunk; false at the end of the file. `chunk` is all zero at first. */
static bool next(const uint8_t *bytes, size_t size, struct chunk *chunk)
{
    size_t begin = chunk->end ? chunk->end : ICA_PNG_SIGNATURE_BYTES;
    if (size < begin + HEADER_BYTES || chunk->rank == LAST) {
        return false;
    }
    size_t left = size - begin - HEADER_BYTES;
    size_t length = ica_big_endian(bytes + begin, 4);
    chunk->bytes = bytes + begin;
    chunk->cut = length + CHECKSUM_BYTES > left;
    chunk->length = length < left ? length : left;
    chunk->end = chunk->cut ? size : begin + HEADER_BYTES + length + CHECKSUM_BYTES;
    chunk->rank = rank_of(chunk->bytes + 4, chunk->rank);
    return true;
}

static bool is_well_formed(const uint8_t *bytes, size_t size)
{
    struct chunk chunk = {0};
    enum rank before = FIRST;
    while (next(bytes, size, &chunk)) {
        if (chunk.rank < before || chunk.cut) {
            return false;
        }
        before = chunk.rank;
    }
    return true;
}

/* Write a chunk, with its own length. Returns its size. */
static size_t put(const struct chunk *chunk, uint8_t *to)
{
    for (size_t i = 0; i < 4; i++) {
        to[i] = (uint8_t)(chunk->length >> (24 - 8 * i));
    }
    memcpy(to + 4, chunk->bytes + 4, 4 + chunk->length);
    const uint8_t *checksum = chunk->bytes + HEADER_BYTES + chunk->length;
    memcpy(to + HEADER_BYTES + chunk->length, chunk->cut ? (const uint8_t[4]){0} : checksum,
           CHECKSUM_BYTES);
    return ICA_PNG_CHUNK_OVERHEAD + chunk->length;
}

uint8_t *ica_png_mend(const uint8_t *bytes, size_t size, size_t *mended_size)
{
    if (size < ICA_PNG_SIGNATURE_BYTES || is_well_formed(bytes, size)) {
        return NULL;
    }
    uint8_t *mended = malloc(size + CHECKSUM_BYTES);
    if (!mended) {
        return NULL;
    }
    memcpy(mended, bytes, ICA_PNG_SIGNATURE_BYTES);
    *mended_size = ICA_PNG_SIGNATURE_BYTES;
    for (enum rank rank = FIRST; rank <= LAST; rank++) {
        struct chunk chunk = {0};
        while (next(bytes, size, &chunk)) {
            if (chunk.rank == rank) {
                *mended_size += put(&chunk, mended + *mended_size);
            }
        }
    }
    return mended;
}

/* ---- XMP ------------------------------------------------------------------------------------- */

/* PNG stores XMP in an iTXt chunk: keyword, compression flag and method, language, translated
 * keyword, text. */

#define PIECE_BYTES 16384

/* Inflate into `packet`; appends nothing if the data is damaged or too large. */
static void inflate_packet(const uint8_t *bytes, uint32_t size, struct ica_buffer *packet)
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
static const uint8_t *skip_string(const uint8_t *from, const uint8_t *end)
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
        const uint8_t *text = skip_string(skip_string(data + sizeof name + 2, end), end);
        if (text && is_packed) {
            inflate_packet(text, (uint32_t)(end - text), packet);
        } else if (text) {
            (void)!ica_buffer_append(packet, text, (size_t)(end - text), NULL);
        }
        return;
    }
}
