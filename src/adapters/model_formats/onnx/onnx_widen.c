/* SPDX-License-Identifier: Apache-2.0 */
/* Converts to weight-only quantization node by node, leaving the surrounding nodes unchanged:
 *
 *     DynamicQuantizeLinear(x) = y, scale, zero      y = x, scale = 1, zero = 0
 *     MatMulInteger(y, w, zero, w_zero) = z          z = MatMul(y, (float(w) - float(w_zero)) * 1)
 *
 * The weights' scale is still applied after the product. OpenVINO recognises 8-bit weights by the
 * multiplication, even if the factor is 1. */
#include "adapters/model_formats/onnx/onnx_graph.h"

#include <string.h>

#include "base/writer.h"

#define MAX_NODE_BYTES ((size_t)1 << 16)
#define MAX_VALUES     4

/* The attributes to = FLOAT, value_float = 1 and value_float = 0, as AttributeProto. */
#define TO_FLOAT "\x0A\x02to\x18\x01\xA0\x01\x02"
#define ONE      "\x0A\x0Bvalue_float\x15\x00\x00\x80\x3F\xA0\x01\x01"
#define ZERO     "\x0A\x0Bvalue_float\x15\x00\x00\x00\x00\xA0\x01\x01"

/* The name of a graph value, or of a value derived from it. */
struct name {
    struct ica_onnx_span of;
    const char *mark; /* suffix; "" for the value itself */
};

static enum ica_status add_name(struct ica_buffer *node, unsigned number, struct name name,
                                struct ica_error *err)
{
    struct ica_buffer text = {.max_bytes = MAX_NODE_BYTES};
    enum ica_status status =
        ica_buffer_append(&text, name.of.at, (size_t)(name.of.end - name.of.at), err);
    status = status ? status : ica_buffer_append(&text, name.mark, strlen(name.mark), err);
    status = status ? status : ica_onnx_append_bytes(node, number, text.data, text.size, err);
    ica_buffer_clear(&text);
    return status;
}

/* Write output = type(a, b); an input without a mark is left out. `attribute` has `size` bytes. */
static void write_node(struct ica_writer *writer, const char *type, struct name output,
                       struct name a, struct name b, const char *attribute, size_t size)
{
    const struct name inputs[] = {a, b};
    struct ica_buffer node = {.max_bytes = MAX_NODE_BYTES};
    enum ica_status status = writer->status;
    for (size_t i = 0; i < 2 && !status; i++) {
        status =
            inputs[i].mark ? add_name(&node, ICA_ONNX_NODE_INPUT, inputs[i], writer->err) : ICA_OK;
    }
    status = status ? status : add_name(&node, ICA_ONNX_NODE_OUTPUT, output, writer->err);
    status =
        status ? status
               : ica_onnx_append_bytes(&node, ICA_ONNX_NODE_TYPE, type, strlen(type), writer->err);
    if (!status && size > 0) {
        status =
            ica_onnx_append_bytes(&node, ICA_ONNX_NODE_ATTRIBUTE, attribute, size, writer->err);
    }
    writer->status = status ? status
                            : ica_onnx_append_bytes(writer->buffer, ICA_ONNX_GRAPH_NODE, node.data,
                                                    node.size, writer->err);
    ica_buffer_clear(&node);
}

static void write_product(struct ica_writer *writer, const struct ica_onnx_span inputs[MAX_VALUES],
                          struct ica_onnx_span output)
{
    const struct name none = {.mark = NULL};
    const struct name floats = {output, "/floats"};
    const struct name zero = {output, "/zero"};
    const struct name moved = {output, "/moved"};
    const struct name one = {output, "/one"};
    const struct name weights = {output, "/weights"};
    bool has_zero = inputs[3].at < inputs[3].end;
    write_node(writer, "Cast", floats, (struct name){inputs[1], ""}, none, TO_FLOAT,
               sizeof TO_FLOAT - 1);
    if (has_zero) {
        write_node(writer, "Cast", zero, (struct name){inputs[3], ""}, none, TO_FLOAT,
                   sizeof TO_FLOAT - 1);
        write_node(writer, "Sub", moved, floats, zero, NULL, 0);
    }
    write_node(writer, "Constant", one, none, none, ONE, sizeof ONE - 1);
    write_node(writer, "Mul", weights, has_zero ? moved : floats, one, NULL, 0);
    write_node(writer, "MatMul", (struct name){output, ""}, (struct name){inputs[0], ""}, weights,
               NULL, 0);
}

enum ica_status ica_onnx_widen(const struct ica_onnx_field *node, struct ica_buffer *out,
                               struct ica_error *err)
{
    const struct name none = {.mark = NULL};
    struct ica_onnx_span inputs[MAX_VALUES] = {{0}};
    struct ica_onnx_span outputs[MAX_VALUES] = {{0}};
    size_t n_inputs = 0;
    size_t n_outputs = 0;
    struct ica_onnx_span rest = node->content;
    struct ica_onnx_field field;
    struct ica_writer writer = {.buffer = out, .err = err};
    while (rest.at < rest.end) {
        if (!ica_onnx_read_field(&rest, &field)) {
            return ica_error_set(err, ICA_EMODEL, "The ONNX graph is damaged.");
        }
        if (field.number == ICA_ONNX_NODE_INPUT && n_inputs < MAX_VALUES) {
            inputs[n_inputs++] = field.content;
        } else if (field.number == ICA_ONNX_NODE_OUTPUT && n_outputs < MAX_VALUES) {
            outputs[n_outputs++] = field.content;
        }
    }
    struct ica_onnx_span type = ica_onnx_find(node->content, ICA_ONNX_NODE_TYPE);
    if (ica_onnx_is_called(type, "DynamicQuantizeLinear")) {
        write_node(&writer, "Identity", (struct name){outputs[0], ""}, (struct name){inputs[0], ""},
                   none, NULL, 0);
        write_node(&writer, "Constant", (struct name){outputs[1], ""}, none, none, ONE,
                   sizeof ONE - 1);
        write_node(&writer, "Constant", (struct name){outputs[2], ""}, none, none, ZERO,
                   sizeof ZERO - 1);
        return writer.status;
    }
    if (ica_onnx_is_called(type, "MatMulInteger")) {
        write_product(&writer, inputs, outputs[0]);
        return writer.status;
    }
    return ica_buffer_append(out, node->whole.at, (size_t)(node->whole.end - node->whole.at), err);
}
