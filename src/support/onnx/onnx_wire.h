/* SPDX-License-Identifier: Apache-2.0 */
/* The wire format of protocol buffers (protobuf.dev, "Encoding"), as far as graphs in memory need
 * it, with those field numbers of onnx.proto that several files use. */
#ifndef ICA_SUPPORT_ONNX_ONNX_WIRE_H
#define ICA_SUPPORT_ONNX_ONNX_WIRE_H

#include <stdint.h>

#include "base/buffer.h"
#include "base/error.h"

enum { ICA_ONNX_GRAPH_NODE = 1 };
enum {
    ICA_ONNX_NODE_INPUT = 1,
    ICA_ONNX_NODE_OUTPUT = 2,
    ICA_ONNX_NODE_TYPE = 4,
    ICA_ONNX_NODE_ATTRIBUTE = 5
};

struct ica_onnx_span {
    const uint8_t *at;
    const uint8_t *end;
};

struct ica_onnx_field {
    uint64_t number;
    struct ica_onnx_span whole;   /* the whole field, including its tag */
    struct ica_onnx_span content; /* payload of a length-delimited field; else empty */
    uint64_t value;               /* of an integer or enum field; else 0 */
};

/* Take the next field off `rest`; false when it is damaged. */
bool ica_onnx_read_field(struct ica_onnx_span *rest, struct ica_onnx_field *out);

/* The first field of that number; empty where there is none. */
struct ica_onnx_span ica_onnx_find(struct ica_onnx_span message, uint64_t number);

/* qsort() comparator for `struct ica_onnx_span`, by content. */
int ica_onnx_compare(const void *a, const void *b);

bool ica_onnx_is_called(struct ica_onnx_span name, const char *text);

/* Append a field of bytes with its tag. ICA_ETOOLARGE, ICA_ENOMEM. */
enum ica_status ica_onnx_append_bytes(struct ica_buffer *out, unsigned number, const void *bytes,
                                      size_t size, struct ica_error *err) ICA_MUST_CHECK;

/* Append an integer or enum field, or a float field. Both fail like ica_onnx_append_bytes(). */
enum ica_status ica_onnx_append_integer(struct ica_buffer *out, unsigned number, int64_t value,
                                        struct ica_error *err) ICA_MUST_CHECK;
enum ica_status ica_onnx_append_float(struct ica_buffer *out, unsigned number, float value,
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
