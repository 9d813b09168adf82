/* SPDX-License-Identifier: Apache-2.0 */
/* SVG through librsvg in a helper process, because rendering time cannot be predicted from the
 * file. */
#include "adapters/codecs/svg/svg_codec.h"

#include <string.h>

#include <zlib.h>

#include "base/helper.h"

#define HEAD_BYTES 16384 /* the first element comes after comments and declarations */
#define GZIP_ONLY  16    /* added to zlib's windowBits */

/* Text of one or two bytes a character, of which only ASCII matters here. */
struct text {
    const uint8_t *bytes;
    size_t length;
    size_t step;
};

static struct text read_encoding(const uint8_t *bytes, size_t size)
{
    if (size >= 3 && memcmp(bytes, "\xef\xbb\xbf", 3) == 0) {
        return (struct text){.bytes = bytes + 3, .length = size - 3, .step = 1};
    }
    if (size >= 2 && memcmp(bytes, "\xff\xfe", 2) == 0) {
        return (struct text){.bytes = bytes + 2, .length = size / 2 - 1, .step = 2};
    }
    if (size >= 2 && memcmp(bytes, "\xfe\xff", 2) == 0) {
        return (struct text){.bytes = bytes + 3, .length = size / 2 - 1, .step = 2};
    }
    return (struct text){.bytes = bytes, .length = size, .step = 1};
}

static bool has(const struct text *text, size_t at, const char *word)
{
    size_t length = strlen(word);
    if (at > text->length || text->length - at < length) {
        return false;
    }
    for (size_t i = 0; i < length; i++) {
        if (text->bytes[(at + i) * text->step] != (uint8_t)word[i]) {
            return false;
        }
    }
    return true;
}

/* Where `word` ends for the first time after `at`; the text's end if it is not there. */
static size_t find_end(const struct text *text, size_t at, const char *word)
{
    while (at < text->length && !has(text, at, word)) {
        at++;
    }
    return at < text->length ? at + strlen(word) : text->length;
}

static bool is_space(const struct text *text, size_t at)
{
    return has(text, at, " ") || has(text, at, "\n") || has(text, at, "\r") || has(text, at, "\t");
}

static size_t skip_space(const struct text *text, size_t at)
{
    while (is_space(text, at)) {
        at++;
    }
    return at;
}

/* The end of a <!DOCTYPE>, whose declarations may stand in brackets. */
static size_t skip_doctype(const struct text *text, size_t at)
{
    while (at < text->length && !has(text, at, ">") && !has(text, at, "[")) {
        at++;
    }
    return find_end(text, has(text, at, "[") ? find_end(text, at, "]") : at, ">");
}

/* Whether the first element, whatever its prefix, is <svg>. */
static bool has_svg_root(const struct text *text)
{
    size_t at = skip_space(text, 0);
    while (has(text, at, "<?") || has(text, at, "<!")) {
        at = has(text, at, "<!--")        ? find_end(text, at, "-->")
             : has(text, at, "<!DOCTYPE") ? skip_doctype(text, at)
                                          : find_end(text, at, ">");
        at = skip_space(text, at);
    }
    if (!has(text, at, "<")) {
        return false;
    }
    size_t name = at + 1;
    for (at = name;
         at < text->length && !is_space(text, at) && !has(text, at, ">") && !has(text, at, "/");
         at++) {
        name = has(text, at, ":") ? at + 1 : name;
    }
    return at == name + 3 && has(text, name, "svg");
}

/* Decompress the beginning of a gzip file (.svgz); returns the output size. */
static size_t gunzip_head(const uint8_t *bytes, size_t size, uint8_t *to, size_t capacity)
{
    z_stream stream = {.next_in = (uint8_t *)(uintptr_t)bytes,
                       .avail_in = size < capacity ? (uInt)size : (uInt)capacity,
                       .next_out = to,
                       .avail_out = (uInt)capacity};
    if (inflateInit2(&stream, MAX_WBITS + GZIP_ONLY) != Z_OK) {
        return 0;
    }
    (void)inflate(&stream, Z_SYNC_FLUSH);
    (void)inflateEnd(&stream);
    return stream.total_out;
}

static bool sniff(const uint8_t *bytes, size_t size)
{
    uint8_t head[HEAD_BYTES];
    if (size >= 2 && memcmp(bytes, "\x1f\x8b", 2) == 0) {
        size = gunzip_head(bytes, size, head, sizeof head);
        bytes = head;
    }
    struct text text = read_encoding(bytes, size < HEAD_BYTES ? size : HEAD_BYTES);
    return has_svg_root(&text);
}

static enum ica_status unwrap(const uint8_t *bytes, size_t size, struct ica_image_info *info,
                              struct ica_inner_file *inner, struct ica_error *err)
{
    info->foreign = true; /* browsers show it, but make no thumbnail of it in a worker */
    enum ica_status status = ica_helper_run("draw-svg", bytes, size, &inner->made, err);
    inner->bytes = inner->made.data;
    inner->size = inner->made.size;
    return status;
}

const struct ica_codec ica_svg_codec = {.name = "svg", .sniff = sniff, .unwrap = unwrap};
