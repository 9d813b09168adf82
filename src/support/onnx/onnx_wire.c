/* SPDX-License-Identifier: Apache-2.0 */
/* Reads and writes the part of the protocol buffers wire format that ONNX graphs need. */
#include "support/onnx/onnx_wire.h"

#include <string.h>

#define MAX_VARINT_BITS  64
#define MAX_HEADER_BYTES 15 /* a tag and a number */

enum wire { WIRE_VARINT = 0, WIRE_64 = 1, WIRE_BYTES = 2, WIRE_32 = 5 };

static bool read_varint(struct ica_onnx_span *rest, uint64_t *out)
{
    *out = 0;
    for (unsigned shift = 0; shift < MAX_VARINT_BITS && rest->at < rest->end; shift += 7) {
        uint8_t byte = *rest->at++;
        *out |= (uint64_t)(byte & 0x7F) << shift;
        if (!(byte & 0x80)) {
            return true;
        }
    }
    return false;
}

bool ica_onnx_read_field(struct ica_onnx_span *rest, struct ica_onnx_field *out)
{
    uint64_t tag = 0;
    uint64_t size = 0;
    *out = (struct ica_onnx_field){.whole.at = rest->at};
    if (!read_varint(rest, &tag)) {
        return false;
    }
    out->number = tag >> 3;
    switch ((enum wire)(tag & 7)) {
    case WIRE_VARINT:
        if (!read_varint(rest, &out->value)) {
            return false;
        }
        break;
    case WIRE_BYTES:
        if (!read_varint(rest, &size) || size > (uint64_t)(rest->end - rest->at)) {
            return false;
        }
        out->content = (struct ica_onnx_span){rest->at, rest->at + size};
        break;
    case WIRE_64:
        size = 8;
        break;
    case WIRE_32:
        size = 4;
        break;
    default:
        return false;
    }
    if (size > (uint64_t)(rest->end - rest->at)) {
        return false;
    }
    rest->at += size;
    out->whole.end = rest->at;
    return true;
}

struct ica_onnx_span ica_onnx_find(struct ica_onnx_span message, uint64_t number)
{
    struct ica_onnx_field field;
    while (message.at < message.end && ica_onnx_read_field(&message, &field)) {
        if (field.number == number) {
            return field.content;
        }
    }
    return (struct ica_onnx_span){0};
}

int ica_onnx_compare(const void *a, const void *b)
{
    const struct ica_onnx_span *one = a;
    const struct ica_onnx_span *other = b;
    size_t length = (size_t)(one->end - one->at);
    size_t other_length = (size_t)(other->end - other->at);
    if (length != other_length) {
        return length < other_length ? -1 : 1;
    }
    return length ? memcmp(one->at, other->at, length) : 0;
}

bool ica_onnx_is_called(struct ica_onnx_span name, const char *text)
{
    const struct ica_onnx_span other = {(const uint8_t *)text,
                                        (const uint8_t *)text + strlen(text)};
    return ica_onnx_compare(&name, &other) == 0;
}

static size_t write_varint(uint8_t *out, uint64_t value)
{
    size_t size = 0;
    for (; value > 0x7F; value >>= 7) {
        out[size++] = (uint8_t)(value | 0x80);
    }
    out[size++] = (uint8_t)value;
    return size;
}

/* A tag, followed by a number or by the length of what comes next. */
static enum ica_status append_header(struct ica_buffer *out, unsigned number, enum wire wire,
                                     uint64_t value, struct ica_error *err)
{
    uint8_t head[MAX_HEADER_BYTES];
    size_t size = write_varint(head, number << 3 | wire);
    size += write_varint(head + size, value);
    return ica_buffer_append(out, head, size, err);
}

enum ica_status ica_onnx_append_bytes(struct ica_buffer *out, unsigned number, const void *bytes,
                                      size_t size, struct ica_error *err)
{
    enum ica_status status = append_header(out, number, WIRE_BYTES, size, err);
    return status || size == 0 ? status : ica_buffer_append(out, bytes, size, err);
}

enum ica_status ica_onnx_append_integer(struct ica_buffer *out, unsigned number, int64_t value,
                                        struct ica_error *err)
{
    return append_header(out, number, WIRE_VARINT, (uint64_t)value, err);
}

enum ica_status ica_onnx_append_float(struct ica_buffer *out, unsigned number, float value,
                                      struct ica_error *err)
{
    uint8_t field[MAX_HEADER_BYTES];
    size_t size = write_varint(field, number << 3 | WIRE_32);
    memcpy(field + size, &value, sizeof value);
    return ica_buffer_append(out, field, size + sizeof value, err);
}
