/* SPDX-License-Identifier: Apache-2.0 */
/* Reads a graph in OpenVINO IR: the layers of NAME.xml, and their constants in NAME.bin. */
#ifndef ICA_ADAPTERS_INFERENCE_INT8_IR_GRAPH_H
#define ICA_ADAPTERS_INFERENCE_INT8_IR_GRAPH_H

#include <stdbool.h>
#include <stddef.h>

#include "base/buffer.h"

#define ICA_IR_MAX_LAYERS 4096
#define ICA_IR_MAX_INPUTS 5
#define ICA_IR_MAX_RANK   5

struct ica_ir_layer {
    char type[24];
    char tensor[64];      /* the name of its output; may be empty */
    char attributes[160]; /* "name\0value\0" for each, then "\0" */
    const struct ica_ir_layer *inputs[ICA_IR_MAX_INPUTS];
};

struct ica_ir_graph {
    struct ica_ir_layer *layers; /* owned; a layer's inputs precede it */
    size_t n_layers;
    const struct ica_buffer *constants; /* borrowed */
};

struct ica_ir_constant {
    const void *data; /* aligned for its type */
    size_t count;
    size_t rank;
    size_t shape[ICA_IR_MAX_RANK];
};

/* False if the XML is invalid, exceeds the limits above or does not number its layers in
 * topological order. Clear `graph` in either case. */
bool ica_ir_graph_read(struct ica_ir_graph *graph, const struct ica_buffer *xml,
                       const struct ica_buffer *constants);
void ica_ir_graph_clear(struct ica_ir_graph *graph);

/* The functions below accept a NULL layer, which matches nothing. */

bool ica_ir_is(const struct ica_ir_layer *layer, const char *type);

/* Input `i` of a layer of that type; else NULL. */
const struct ica_ir_layer *ica_ir_input(const struct ica_ir_layer *layer, const char *type,
                                        size_t i);

/* The attribute's value; "" if it is missing. */
const char *ica_ir_attribute(const struct ica_ir_layer *layer, const char *name);

/* Parse a comma-separated list of numbers up to 65,535. Returns their count; 0 if it is invalid. */
size_t ica_ir_parse_list(const char *text, size_t numbers[ICA_IR_MAX_RANK]);

/* False unless `layer` is a non-empty constant of `element` ("f32", "i8" or "i64") that lies within
 * the file. */
bool ica_ir_constant(const struct ica_ir_graph *graph, const struct ica_ir_layer *layer,
                     const char *element, struct ica_ir_constant *out);

#endif
