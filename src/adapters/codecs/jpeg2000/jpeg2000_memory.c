/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/codecs/jpeg2000/jpeg2000_memory.h"

#include <string.h>

#include "base/log.h"

#define STREAM_BYTES     65536
#define BOX_HEADER_BYTES 8
#define LONG_SIZE_BYTES  8 /* 64-bit size after a box header whose size is 1 */
#define UUID_BYTES       16

static const uint8_t boxed[] = {0, 0, 0, 12, 'j', 'P', ' ', ' ', '\r', '\n', 0x87, '\n'};
static const uint8_t codestream[] = {0xff, 0x4f, 0xff, 0x51};
static const uint8_t end_mark[] = {0xff, 0xd9};

bool ica_jpeg2000_is_boxed(const uint8_t *bytes, size_t size)
{
    return size >= sizeof boxed && memcmp(bytes, boxed, sizeof boxed) == 0;
}

bool ica_jpeg2000_is_bare(const uint8_t *bytes, size_t size)
{
    return size >= sizeof codestream && memcmp(bytes, codestream, sizeof codestream) == 0;
}

/* ---- Stream callbacks ------------------------------------------------------------------------ */

static OPJ_SIZE_T read_bytes(void *to, OPJ_SIZE_T size, void *context)
{
    struct ica_jpeg2000_file *file = context;
    size_t left = file->size - file->position;
    size_t count = size < left ? size : left;
    memcpy(to, file->bytes + file->position, count);
    file->position += count;
    return count > 0 ? count : (OPJ_SIZE_T)-1;
}

static OPJ_OFF_T skip_bytes(OPJ_OFF_T size, void *context)
{
    struct ica_jpeg2000_file *file = context;
    size_t left = file->size - file->position;
    if (size < 0 || left == 0) {
        return -1;
    }
    size_t count = (uint64_t)size < left ? (size_t)size : left;
    file->position += count;
    return (OPJ_OFF_T)count;
}

static OPJ_BOOL seek(OPJ_OFF_T position, void *context)
{
    struct ica_jpeg2000_file *file = context;
    if (position < 0 || (uint64_t)position > file->size) {
        return OPJ_FALSE;
    }
    file->position = (size_t)position;
    return OPJ_TRUE;
}

static void note(const char *message, void *context)
{
    (void)context;
    ica_log(ICA_LOG_DEBUG, "jpeg2000", "%.*s", (int)strcspn(message, "\n"), message);
}

/* ---- Opening ---- */

static opj_stream_t *open_stream(struct ica_jpeg2000_file *file)
{
    opj_stream_t *stream = opj_stream_create(STREAM_BYTES, OPJ_TRUE);
    if (stream) {
        opj_stream_set_read_function(stream, read_bytes);
        opj_stream_set_skip_function(stream, skip_bytes);
        opj_stream_set_seek_function(stream, seek);
        opj_stream_set_user_data(stream, file, NULL);
        opj_stream_set_user_data_length(stream, file->size);
    }
    return stream;
}

enum ica_status ica_jpeg2000_open(struct ica_jpeg2000_file *file, const uint8_t *bytes, size_t size,
                                  struct ica_error *err)
{
    opj_dparameters_t parameters;
    opj_set_default_decoder_parameters(&parameters);
    file->bytes = bytes;
    file->size = size;
    file->stream = open_stream(file);
    file->codec =
        opj_create_decompress(ica_jpeg2000_is_boxed(bytes, size) ? OPJ_CODEC_JP2 : OPJ_CODEC_J2K);
    if (!file->stream || !file->codec || !opj_setup_decoder(file->codec, &parameters)) {
        return ica_error_nomem(err, "a JPEG 2000 image");
    }
    (void)opj_set_warning_handler(file->codec, note, NULL);
    (void)opj_set_error_handler(file->codec, note, NULL);
    return opj_read_header(file->stream, file->codec, &file->image)
               ? ICA_OK
               : ica_error_set(err, ICA_ECORRUPT, "The JPEG 2000 data is damaged or truncated.");
}

void ica_jpeg2000_close(struct ica_jpeg2000_file *file)
{
    opj_image_destroy(file->image);
    if (file->codec) {
        opj_destroy_codec(file->codec);
    }
    if (file->stream) {
        opj_stream_destroy(file->stream);
    }
}

/* ---- Boxes ---- */

static uint64_t read_be(const uint8_t *bytes, size_t count)
{
    uint64_t value = 0;
    for (size_t i = 0; i < count; i++) {
        value = value << 8 | bytes[i];
    }
    return value;
}

/* The content of the box at `bytes`, and the box's total size; NULL if it is truncated or
 * damaged. */
static const uint8_t *open_box(const uint8_t *bytes, size_t size, size_t *content, size_t *whole)
{
    size_t header = BOX_HEADER_BYTES;
    if (size < header) {
        return NULL;
    }
    uint64_t length = read_be(bytes, 4);
    if (length == 1 && size >= header + LONG_SIZE_BYTES) {
        length = read_be(bytes + header, LONG_SIZE_BYTES);
        header += LONG_SIZE_BYTES;
    } else if (length == 0) { /* the box extends to the end of the file */
        length = size;
    }
    if (length < header || length > size) {
        return NULL;
    }
    *whole = (size_t)length;
    *content = *whole - header;
    return bytes + header;
}

/* The content of the vendor box with this UUID. */
static const uint8_t *find_extension(const uint8_t *bytes, size_t size,
                                     const uint8_t uuid[UUID_BYTES], size_t *length)
{
    const uint8_t *content;
    size_t whole;
    while ((content = open_box(bytes, size, length, &whole))) {
        if (memcmp(bytes + 4, "uuid", 4) == 0 && *length > UUID_BYTES &&
            memcmp(content, uuid, UUID_BYTES) == 0) {
            *length -= UUID_BYTES;
            return content + UUID_BYTES;
        }
        bytes += whole;
        size -= whole;
    }
    return NULL;
}

const uint8_t *ica_jpeg2000_exif(const uint8_t *bytes, size_t size, size_t *length)
{
    static const char name[] = "JpgTiffExif->JP2"; /* the customary UUID for EXIF */
    _Static_assert(sizeof name - 1 == UUID_BYTES, "a name as a number");
    return find_extension(bytes, size, (const uint8_t *)name, length);
}

const uint8_t *ica_jpeg2000_xmp(const uint8_t *bytes, size_t size, size_t *length)
{
    static const uint8_t uuid[UUID_BYTES] = {0xbe, 0x7a, 0xcf, 0xcb, 0x97, 0xa9, 0x42, 0xe8,
                                             0x9c, 0x71, 0x99, 0x94, 0x91, 0xe3, 0xaf, 0xac};
    return find_extension(bytes, size, uuid, length);
}

/* Search only the codestream: a marker's bytes cannot occur in pixel data, but can in earlier
 * boxes. */
bool ica_jpeg2000_is_complete(const uint8_t *bytes, size_t size)
{
    const uint8_t *begin = memmem(bytes, size, codestream, sizeof codestream);
    return begin && memmem(begin, size - (size_t)(begin - bytes), end_mark, sizeof end_mark);
}
