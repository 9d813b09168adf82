/* SPDX-License-Identifier: Apache-2.0 */
/* Builds an ONNX graph in the protobuf wire format. Field numbers are those of onnx.proto. */
#include "adapters/model_formats/checkpoint/graph_builder.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/file_io.h"
#include "base/memory.h"
#include "ports/checkpoint.h"
#include "support/onnx/onnx_wire.h"

#define IR_VERSION      9
#define OPSET           20
#define MAX_GRAPH_BYTES ((size_t)64 << 20)
#define DATA_ALIGNMENT  64

enum { MODEL_IR_VERSION = 1, MODEL_GRAPH = 7, MODEL_OPSET = 8, OPSET_VERSION = 2 };
enum { GRAPH_NAME = 2, GRAPH_INITIALIZER = 5, GRAPH_INPUT = 11, GRAPH_OUTPUT = 12 };
enum { ATTRIBUTE_NAME = 1, ATTRIBUTE_F, ATTRIBUTE_I, ATTRIBUTE_S, ATTRIBUTE_INTS = 8 };
enum { ATTRIBUTE_TYPE = 20, TYPE_FLOAT = 1, TYPE_INT, TYPE_STRING, TYPE_INTS = 7 };
enum { TENSOR_DIMS = 1, TENSOR_TYPE, TENSOR_NAME = 8, TENSOR_RAW_DATA };
enum { TENSOR_EXTERNAL_DATA = 13, TENSOR_LOCATION, LOCATION_EXTERNAL = 1 };
enum { ENTRY_KEY = 1, ENTRY_VALUE };
enum { VALUE_NAME = 1, VALUE_TYPE, TYPE_TENSOR = 1, TENSOR_ELEMENT = 1, TENSOR_SHAPE };
enum { SHAPE_DIM = 1, DIM_VALUE = 1 };

/* ---- Messages ---- */

static struct ica_buffer new_message(void)
{
    return (struct ica_buffer){.max_bytes = MAX_GRAPH_BYTES};
}

static void put_bytes(struct ica_graph_builder *graph, struct ica_buffer *out, unsigned field,
                      const void *bytes, size_t size)
{
    struct ica_checkpoint *checkpoint = graph->checkpoint;
    if (!checkpoint->status) {
        checkpoint->status = ica_onnx_append_bytes(out, field, bytes, size, checkpoint->err);
    }
}

static void put_integer(struct ica_graph_builder *graph, struct ica_buffer *out, unsigned field,
                        int64_t value)
{
    struct ica_checkpoint *checkpoint = graph->checkpoint;
    if (!checkpoint->status) {
        checkpoint->status = ica_onnx_append_integer(out, field, value, checkpoint->err);
    }
}

static void put_float(struct ica_graph_builder *graph, struct ica_buffer *out, unsigned field,
                      float value)
{
    struct ica_checkpoint *checkpoint = graph->checkpoint;
    if (!checkpoint->status) {
        checkpoint->status = ica_onnx_append_float(out, field, value, checkpoint->err);
    }
}

static void put_text(struct ica_graph_builder *graph, struct ica_buffer *out, unsigned field,
                     const char *text)
{
    put_bytes(graph, out, field, text, strlen(text));
}

/* Leaves `message` empty. */
static void put_message(struct ica_graph_builder *graph, struct ica_buffer *out, unsigned field,
                        struct ica_buffer *message)
{
    put_bytes(graph, out, field, message->data, message->size);
    ica_buffer_clear(message);
}

static void put_name(struct ica_graph_builder *graph, struct ica_buffer *out, unsigned field,
                     ica_value value)
{
    char number[16];
    const char *name = number;
    (void)snprintf(number, sizeof number, "v%u", value);
    for (size_t i = 0; i < graph->n_inputs; i++) {
        name = graph->inputs[i].value == value ? graph->inputs[i].name : name;
    }
    put_text(graph, out, field, name);
}

/* ---- Nodes ---- */

static void put_attribute(struct ica_graph_builder *graph, struct ica_buffer *node,
                          const struct ica_attribute *attribute)
{
    struct ica_buffer message = new_message();
    put_text(graph, &message, ATTRIBUTE_NAME, attribute->name);
    if (attribute->text) {
        put_text(graph, &message, ATTRIBUTE_S, attribute->text);
        put_integer(graph, &message, ATTRIBUTE_TYPE, TYPE_STRING);
    } else if (attribute->integers.rank > 0) {
        for (size_t i = 0; i < attribute->integers.rank; i++) {
            put_integer(graph, &message, ATTRIBUTE_INTS, attribute->integers.sides[i]);
        }
        put_integer(graph, &message, ATTRIBUTE_TYPE, TYPE_INTS);
    } else if (attribute->real != 0) {
        put_float(graph, &message, ATTRIBUTE_F, attribute->real);
        put_integer(graph, &message, ATTRIBUTE_TYPE, TYPE_FLOAT);
    } else {
        put_integer(graph, &message, ATTRIBUTE_I, attribute->integer);
        put_integer(graph, &message, ATTRIBUTE_TYPE, TYPE_INT);
    }
    put_message(graph, node, ICA_ONNX_NODE_ATTRIBUTE, &message);
}

/* Returns the last of its outputs. */
static ica_value add_node(struct ica_graph_builder *graph, const char *type, size_t n_outputs,
                          struct ica_attribute attribute, size_t n_inputs, const ica_value inputs[])
{
    struct ica_buffer node = new_message();
    for (size_t i = 0; i < n_inputs; i++) {
        put_name(graph, &node, ICA_ONNX_NODE_INPUT, inputs[i]);
    }
    for (size_t i = 0; i < n_outputs; i++) {
        put_name(graph, &node, ICA_ONNX_NODE_OUTPUT, ++graph->n_values);
    }
    put_text(graph, &node, ICA_ONNX_NODE_TYPE, type);
    if (attribute.name) {
        put_attribute(graph, &node, &attribute);
    }
    put_message(graph, &graph->graph, ICA_ONNX_GRAPH_NODE, &node);
    return graph->n_values;
}

ica_value ica_graph_node(struct ica_graph_builder *graph, const char *type,
                         struct ica_attribute attribute, size_t n_inputs, const ica_value inputs[])
{
    return add_node(graph, type, 1, attribute, n_inputs, inputs);
}

ica_value ica_graph_top_k(struct ica_graph_builder *graph, ica_value x, int64_t k)
{
    const ica_value inputs[] = {x, ica_graph_list(graph, ICA_SHAPE(k))};
    return add_node(graph, "TopK", 2, ICA_AXIS(-1), 2, inputs);
}

ica_value ica_graph_to_float(struct ica_graph_builder *graph, ica_value x)
{
    const struct ica_attribute to = {"to", .integer = ICA_ONNX_FLOAT};
    return ICA_NODE_WITH(graph, "Cast", to, x);
}

ica_value ica_graph_reshape(struct ica_graph_builder *graph, ica_value x, struct ica_shape shape)
{
    return ICA_NODE(graph, "Reshape", x, ica_graph_list(graph, shape));
}

ica_value ica_graph_transpose(struct ica_graph_builder *graph, ica_value x, struct ica_shape order)
{
    const struct ica_attribute perm = {"perm", .integers = order};
    return ICA_NODE_WITH(graph, "Transpose", perm, x);
}

ica_value ica_graph_slice(struct ica_graph_builder *graph, ica_value x, int64_t axis, int64_t begin,
                          int64_t end)
{
    return ICA_NODE(graph, "Slice", x, ica_graph_list(graph, ICA_SHAPE(begin)),
                    ica_graph_list(graph, ICA_SHAPE(end)), ica_graph_list(graph, ICA_SHAPE(axis)));
}

/* ---- Inputs and outputs ---- */

static void declare(struct ica_graph_builder *graph, unsigned field, const char *name,
                    enum ica_onnx_type element, struct ica_shape shape)
{
    struct ica_buffer dims = new_message();
    struct ica_buffer tensor = new_message();
    struct ica_buffer type = new_message();
    struct ica_buffer value = new_message();
    for (size_t i = 0; i < shape.rank; i++) {
        struct ica_buffer dim = new_message();
        if (shape.sides[i] != ICA_DYNAMIC) {
            put_integer(graph, &dim, DIM_VALUE, shape.sides[i]);
        }
        put_message(graph, &dims, SHAPE_DIM, &dim);
    }
    put_integer(graph, &tensor, TENSOR_ELEMENT, element);
    put_message(graph, &tensor, TENSOR_SHAPE, &dims);
    put_message(graph, &type, TYPE_TENSOR, &tensor);
    put_text(graph, &value, VALUE_NAME, name);
    put_message(graph, &value, VALUE_TYPE, &type);
    put_message(graph, &graph->graph, field, &value);
}

ica_value ica_graph_input(struct ica_graph_builder *graph, const char *name,
                          enum ica_onnx_type type, struct ica_shape shape)
{
    declare(graph, GRAPH_INPUT, name, type, shape);
    graph->inputs[graph->n_inputs].name = name;
    graph->inputs[graph->n_inputs++].value = ++graph->n_values;
    return graph->n_values;
}

void ica_graph_output(struct ica_graph_builder *graph, const char *name, ica_value value,
                      struct ica_shape shape)
{
    struct ica_buffer node = new_message();
    put_name(graph, &node, ICA_ONNX_NODE_INPUT, value);
    put_text(graph, &node, ICA_ONNX_NODE_OUTPUT, name);
    put_text(graph, &node, ICA_ONNX_NODE_TYPE, "Identity");
    put_message(graph, &graph->graph, ICA_ONNX_GRAPH_NODE, &node);
    declare(graph, GRAPH_OUTPUT, name, ICA_ONNX_FLOAT, shape);
}

/* ---- Constants ---- */

static size_t count_bytes(enum ica_onnx_type type, struct ica_shape shape)
{
    size_t bytes = type == ICA_ONNX_INT64 ? 8 : type == ICA_ONNX_FLOAT ? 4 : 1;
    for (size_t i = 0; i < shape.rank; i++) {
        bytes *= (size_t)shape.sides[i];
    }
    return bytes;
}

/* Complete a TensorProto that has its data, and add it to the graph. */
static ica_value add_tensor(struct ica_graph_builder *graph, struct ica_buffer *tensor,
                            enum ica_onnx_type type, struct ica_shape shape)
{
    for (size_t i = 0; i < shape.rank; i++) {
        put_integer(graph, tensor, TENSOR_DIMS, shape.sides[i]);
    }
    put_integer(graph, tensor, TENSOR_TYPE, type);
    put_name(graph, tensor, TENSOR_NAME, ++graph->n_values);
    put_message(graph, &graph->graph, GRAPH_INITIALIZER, tensor);
    return graph->n_values;
}

static struct ica_buffer external_tensor(struct ica_graph_builder *graph, const char *file,
                                         uint64_t offset, uint64_t bytes)
{
    char numbers[2][24];
    const char *const entries[][2] = {
        {"location", file}, {"offset", numbers[0]}, {"length", numbers[1]}};
    struct ica_buffer tensor = new_message();
    (void)snprintf(numbers[0], sizeof numbers[0], "%llu", (unsigned long long)offset);
    (void)snprintf(numbers[1], sizeof numbers[1], "%llu", (unsigned long long)bytes);
    for (size_t i = 0; i < ICA_ARRAY_LEN(entries); i++) {
        struct ica_buffer entry = new_message();
        put_text(graph, &entry, ENTRY_KEY, entries[i][0]);
        put_text(graph, &entry, ENTRY_VALUE, entries[i][1]);
        put_message(graph, &tensor, TENSOR_EXTERNAL_DATA, &entry);
    }
    put_integer(graph, &tensor, TENSOR_LOCATION, LOCATION_EXTERNAL);
    return tensor;
}

ica_value ica_graph_constant(struct ica_graph_builder *graph, enum ica_onnx_type type,
                             struct ica_shape shape, const void *values)
{
    struct ica_buffer tensor = new_message();
    put_bytes(graph, &tensor, TENSOR_RAW_DATA, values, count_bytes(type, shape));
    return add_tensor(graph, &tensor, type, shape);
}

ica_value ica_graph_scalar(struct ica_graph_builder *graph, float value)
{
    return ica_graph_constant(graph, ICA_ONNX_FLOAT, (struct ica_shape){0}, &value);
}

ica_value ica_graph_index(struct ica_graph_builder *graph, int64_t value)
{
    return ica_graph_constant(graph, ICA_ONNX_INT64, (struct ica_shape){0}, &value);
}

ica_value ica_graph_list(struct ica_graph_builder *graph, struct ica_shape values)
{
    return ica_graph_constant(graph, ICA_ONNX_INT64, ICA_SHAPE((int64_t)values.rank), values.sides);
}

static void fail_to_write(struct ica_checkpoint *checkpoint, enum ica_status status,
                          const char *name)
{
    if (status && !checkpoint->status) {
        checkpoint->status = ica_error_prefix(checkpoint->err, status, "Cannot write %s: ", name);
    }
}

static void write_data(struct ica_graph_builder *graph, const void *bytes, size_t size)
{
    struct ica_checkpoint *checkpoint = graph->checkpoint;
    if (!checkpoint->status) {
        fail_to_write(checkpoint, ica_file_write_all(graph->data_fd, bytes, size, checkpoint->err),
                      graph->data_name);
    }
    graph->weight_bytes += size;
}

ica_value ica_graph_data(struct ica_graph_builder *graph, enum ica_onnx_type type,
                         struct ica_shape shape, const void *values)
{
    static const char padding[DATA_ALIGNMENT] = {0};
    size_t bytes = count_bytes(type, shape);
    struct ica_buffer tensor = external_tensor(graph, graph->data_name, graph->weight_bytes, bytes);
    write_data(graph, values, bytes);
    write_data(graph, padding, (DATA_ALIGNMENT - bytes % DATA_ALIGNMENT) % DATA_ALIGNMENT);
    return add_tensor(graph, &tensor, type, shape);
}

ica_value ica_graph_weight(struct ica_graph_builder *graph, struct ica_weight weight)
{
    static const enum ica_onnx_type types[] = {[ICA_WEIGHT_F32] = ICA_ONNX_FLOAT,
                                               [ICA_WEIGHT_F16] = ICA_ONNX_FLOAT16,
                                               [ICA_WEIGHT_BF16] = ICA_ONNX_BFLOAT16};
    struct ica_shape shape = {.rank = weight.rank};
    memcpy(shape.sides, weight.shape, sizeof shape.sides);
    if (graph->is_int8) {
        float *values = ica_checkpoint_read(graph->checkpoint, &weight);
        ica_value copy = ica_graph_data(graph, ICA_ONNX_FLOAT, shape, values);
        free(values);
        return copy;
    }
    struct ica_buffer tensor =
        external_tensor(graph, ICA_CHECKPOINT_WEIGHTS, weight.offset, weight.bytes);
    ica_value value = add_tensor(graph, &tensor, types[weight.type], shape);
    graph->weight_bytes += weight.count * sizeof(float);
    return weight.type == ICA_WEIGHT_F32 ? value : ica_graph_to_float(graph, value);
}

/* ---- Files ---- */

void ica_graph_begin(struct ica_graph_builder *graph, struct ica_checkpoint *checkpoint,
                     const char *folder, const char *data_name)
{
    *graph = (struct ica_graph_builder){.checkpoint = checkpoint,
                                        .is_int8 = data_name != NULL,
                                        .data_name = data_name,
                                        .data_fd = -1,
                                        .graph = new_message()};
    if (!data_name || checkpoint->status) {
        return;
    }
    char *path = ica_file_path(folder, data_name);
    graph->data_fd =
        path ? open(path, O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW | O_CLOEXEC, 0666) : -1;
    if (graph->data_fd < 0) {
        fail_to_write(checkpoint, ica_error_set_errno(checkpoint->err, errno), data_name);
    }
    free(path);
}

static void close_data(struct ica_graph_builder *graph)
{
    struct ica_checkpoint *checkpoint = graph->checkpoint;
    if (graph->data_fd < 0) {
        return;
    }
    if (!checkpoint->status && fsync(graph->data_fd)) {
        fail_to_write(checkpoint, ica_error_set_errno(checkpoint->err, errno), graph->data_name);
    }
    (void)close(graph->data_fd);
}

void ica_graph_finish(struct ica_graph_builder *graph, const char *folder, const char *name)
{
    struct ica_checkpoint *checkpoint = graph->checkpoint;
    struct ica_buffer model = new_message();
    struct ica_buffer opset = new_message();
    close_data(graph);
    put_text(graph, &graph->graph, GRAPH_NAME, name);
    put_integer(graph, &opset, OPSET_VERSION, OPSET);
    put_integer(graph, &model, MODEL_IR_VERSION, IR_VERSION);
    put_message(graph, &model, MODEL_OPSET, &opset);
    put_message(graph, &model, MODEL_GRAPH, &graph->graph);
    if (!checkpoint->status) {
        char *path = ica_file_path(folder, name);
        fail_to_write(checkpoint,
                      path ? ica_file_replace(path, model.data, model.size, checkpoint->err)
                           : ica_error_nomem(checkpoint->err, "a path"),
                      name);
        free(path);
    }
    ica_buffer_clear(&model);
}
