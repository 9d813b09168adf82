/* SPDX-License-Identifier: Apache-2.0 */
/* Writes an ONNX graph (opset 20) over the weights of a checkpoint. Failures are kept in the
 * checkpoint's `status`. */
#ifndef ICA_ADAPTERS_MODEL_FORMATS_CHECKPOINT_GRAPH_BUILDER_H
#define ICA_ADAPTERS_MODEL_FORMATS_CHECKPOINT_GRAPH_BUILDER_H

#include "adapters/model_formats/checkpoint/checkpoint.h"
#include "base/buffer.h"
#include "ports/inference.h"

#define ICA_MAX_GRAPH_INPUTS 8

/* A tensor of the graph; 0 is none. */
typedef uint32_t ica_value;

/* TensorProto.DataType of onnx.proto. */
enum ica_onnx_type {
    ICA_ONNX_FLOAT = 1,
    ICA_ONNX_UINT8 = 2,
    ICA_ONNX_INT8 = 3,
    ICA_ONNX_INT64 = 7,
    ICA_ONNX_FLOAT16 = 10,
    ICA_ONNX_BFLOAT16 = 16,
};

struct ica_graph_builder {
    struct ica_checkpoint *checkpoint;
    /* An int8 graph copies all that it needs into a data file; a float graph has none, and points
     * into the checkpoint. */
    bool is_int8;
    bool merges_tokens; /* use token merging if the architecture supports it */
    const char *data_name;
    int data_fd;
    uint64_t weight_bytes; /* size of the weights that the graph loads */
    struct ica_buffer graph;
    ica_value n_values;
    struct {
        const char *name;
        ica_value value;
    } inputs[ICA_MAX_GRAPH_INPUTS];
    size_t n_inputs;
};

/* The attribute of a node: the first of `text`, `integers` and `real` that is not zero, or else
 * `integer`. Without a name there is none. */
struct ica_attribute {
    const char *name;
    const char *text;
    struct ica_shape integers;
    float real;
    int64_t integer;
};

/* Begin a graph in `folder`. `data_name` names the data file of an int8 graph; NULL = float. */
void ica_graph_begin(struct ica_graph_builder *graph, struct ica_checkpoint *checkpoint,
                     const char *folder, const char *data_name);

/* Write the graph to the file `name`, unless something has failed, and release the builder. */
void ica_graph_finish(struct ica_graph_builder *graph, const char *folder, const char *name);

/* Dimensions may be ICA_DYNAMIC. Outputs are float. `name` is borrowed. */
ica_value ica_graph_input(struct ica_graph_builder *graph, const char *name,
                          enum ica_onnx_type type, struct ica_shape shape);
void ica_graph_output(struct ica_graph_builder *graph, const char *name, ica_value value,
                      struct ica_shape shape);

/* A node with one output. */
ica_value ica_graph_node(struct ica_graph_builder *graph, const char *type,
                         struct ica_attribute attribute, size_t n_inputs, const ica_value inputs[]);

#define ICA_NODE_WITH(graph, type, attribute, ...)                                                 \
    ica_graph_node(graph, type, attribute, ICA_COUNT_OF(ica_value, __VA_ARGS__),                   \
                   (ica_value[]){__VA_ARGS__})
#define ICA_NODE(graph, type, ...)                                                                 \
    ICA_NODE_WITH(graph, type, (struct ica_attribute){0}, __VA_ARGS__)
#define ICA_AXIS(number) ((struct ica_attribute){"axis", .integer = (number)})

/* A constant inside the graph's file; a shape of rank 0 is a scalar. */
ica_value ica_graph_constant(struct ica_graph_builder *graph, enum ica_onnx_type type,
                             struct ica_shape shape, const void *values);

/* A constant in the data file of an int8 graph. */
ica_value ica_graph_data(struct ica_graph_builder *graph, enum ica_onnx_type type,
                         struct ica_shape shape, const void *values);

/* A tensor of the checkpoint as float32. */
ica_value ica_graph_weight(struct ica_graph_builder *graph, struct ica_weight weight);

ica_value ica_graph_scalar(struct ica_graph_builder *graph, float value);
ica_value ica_graph_index(struct ica_graph_builder *graph, int64_t value);
ica_value ica_graph_list(struct ica_graph_builder *graph, struct ica_shape values);
ica_value ica_graph_to_float(struct ica_graph_builder *graph, ica_value x);

/* As in ONNX, a dimension of 0 is copied from the input, and -1 is inferred. */
ica_value ica_graph_reshape(struct ica_graph_builder *graph, ica_value x, struct ica_shape shape);
ica_value ica_graph_transpose(struct ica_graph_builder *graph, ica_value x, struct ica_shape order);

/* The indices of the `k` largest values along the last axis. */
ica_value ica_graph_top_k(struct ica_graph_builder *graph, ica_value x, int64_t k);

/* x[begin:end] along `axis`, as in Python. */
ica_value ica_graph_slice(struct ica_graph_builder *graph, ica_value x, int64_t axis, int64_t begin,
                          int64_t end);

#endif
