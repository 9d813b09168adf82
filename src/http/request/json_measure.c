/* SPDX-License-Identifier: Apache-2.0 */
#include "http/request/json_measure.h"

#include <stdbool.h>

/* What jansson allocates on a 64-bit system, with the allocator's overhead. */
#define OBJECT_BYTES    224
#define LIST_BYTES      128
#define MEMBER_BYTES    80
#define VALUE_BYTES     48 /* a number with its slot in a list, or the head of a string */
#define CHARACTER_BYTES 3  /* the string, and the parser's buffer that grows by doubling */

static size_t cost_of(uint8_t c)
{
    switch (c) {
    case '{':
        return OBJECT_BYTES;
    case '[':
        return LIST_BYTES + VALUE_BYTES;
    case ':':
        return MEMBER_BYTES;
    case ',':
    case '"':
        return VALUE_BYTES;
    default:
        return 0;
    }
}

struct ica_json_measure ica_json_measure(const struct ica_buffer *text, size_t max_depth)
{
    size_t bytes = 0;
    size_t depth = 0;
    bool in_string = false;
    for (size_t i = 0; i < text->size; i++) {
        uint8_t c = text->data[i];
        bytes += in_string ? CHARACTER_BYTES : cost_of(c);
        if (c == '"') {
            in_string = !in_string;
        } else if (in_string) {
            i += c == '\\';
        } else if (c == '{' || c == '[') {
            depth++;
        } else if (c == '}' || c == ']') {
            depth -= depth > 0;
        }
        if (depth > max_depth) {
            return (struct ica_json_measure){bytes, i};
        }
    }
    return (struct ica_json_measure){bytes, text->size};
}
