/* SPDX-License-Identifier: Apache-2.0 */
/* Parses a graph in OpenVINO IR: the layers in NAME.xml, and their constants in NAME.bin. */
#include "adapters/inference/int8/ir_graph.h"

#include <expat.h>
#include <limits.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/text.h"

struct reader {
    struct ica_ir_graph *graph;
    size_t capacity;
    bool has_edges; /* edges point into `layers`, which must not move once there are any */
    bool is_valid;
};

static const char *find_value(const char **attributes, const char *name)
{
    for (; *attributes; attributes += 2) {
        if (strcmp(attributes[0], name) == 0) {
            return attributes[1];
        }
    }
    return "";
}

static bool copy_text(char *to, size_t size, const char *text)
{
    size_t length = strlen(text);
    if (length < size) {
        memcpy(to, text, length + 1);
    }
    return length < size;
}

static bool add_layer(struct reader *reader, const char **attributes)
{
    struct ica_ir_graph *graph = reader->graph;
    size_t n = graph->n_layers;
    uint64_t id = 0;
    void *layers = graph->layers;
    if (reader->has_edges || !ica_text_parse_uint(find_value(attributes, "id"), n, n, &id) ||
        !ica_array_reserve(&layers, &reader->capacity, n + 1, ICA_IR_MAX_LAYERS,
                           sizeof *graph->layers)) {
        return false;
    }
    graph->layers = layers;
    struct ica_ir_layer *layer = &graph->layers[graph->n_layers++];
    *layer = (struct ica_ir_layer){0};
    return copy_text(layer->type, sizeof layer->type, find_value(attributes, "type"));
}

static bool set_attributes(struct ica_ir_layer *layer, const char **attributes)
{
    const size_t max_length = sizeof layer->attributes - 1;
    size_t used = 0;
    memset(layer->attributes, 0, sizeof layer->attributes);
    for (; *attributes; attributes++) {
        if (!copy_text(layer->attributes + used, max_length - used, *attributes)) {
            return false;
        }
        used += strlen(*attributes) + 1;
    }
    return true;
}

static bool add_edge(struct reader *reader, const char **attributes)
{
    struct ica_ir_layer *layers = reader->graph->layers;
    size_t last = reader->graph->n_layers - 1;
    uint64_t from = 0;
    uint64_t to = 0;
    uint64_t port = 0;
    reader->has_edges = true;
    if (!ica_text_parse_uint(find_value(attributes, "to-layer"), 1, last, &to) ||
        !ica_text_parse_uint(find_value(attributes, "from-layer"), 0, to - 1, &from) ||
        !ica_text_parse_uint(find_value(attributes, "to-port"), 0, ICA_IR_MAX_INPUTS - 1, &port)) {
        return false;
    }
    layers[to].inputs[port] = &layers[from];
    return true;
}

static bool read_element(struct reader *reader, const char *name, const char **attributes)
{
    const struct ica_ir_graph *graph = reader->graph;
    if (strcmp(name, "layer") == 0) {
        return add_layer(reader, attributes);
    }
    if (graph->n_layers == 0) {
        return true;
    }
    struct ica_ir_layer *layer = &graph->layers[graph->n_layers - 1];
    if (strcmp(name, "data") == 0) {
        return set_attributes(layer, attributes);
    }
    if (strcmp(name, "port") == 0) { /* the output is the last one */
        return copy_text(layer->tensor, sizeof layer->tensor, find_value(attributes, "names"));
    }
    return strcmp(name, "edge") != 0 || add_edge(reader, attributes);
}

static void start_element(void *context, const char *name, const char **attributes)
{
    struct reader *reader = context;
    reader->is_valid = reader->is_valid && read_element(reader, name, attributes);
}

bool ica_ir_graph_read(struct ica_ir_graph *graph, const struct ica_buffer *xml,
                       const struct ica_buffer *constants)
{
    struct reader reader = {.graph = graph, .is_valid = true};
    *graph = (struct ica_ir_graph){.constants = constants};
    XML_Parser parser = xml->size <= INT_MAX ? XML_ParserCreate(NULL) : NULL;
    if (!parser) {
        return false;
    }
    XML_SetUserData(parser, &reader);
    XML_SetStartElementHandler(parser, start_element);
    enum XML_Status status = XML_Parse(parser, ica_buffer_text(xml), (int)xml->size, XML_TRUE);
    XML_ParserFree(parser);
    return status == XML_STATUS_OK && reader.is_valid;
}

void ica_ir_graph_clear(struct ica_ir_graph *graph)
{
    free(graph->layers);
    *graph = (struct ica_ir_graph){0};
}

bool ica_ir_is(const struct ica_ir_layer *layer, const char *type)
{
    return layer && strcmp(layer->type, type) == 0;
}

const struct ica_ir_layer *ica_ir_input(const struct ica_ir_layer *layer, const char *type,
                                        size_t i)
{
    return ica_ir_is(layer, type) ? layer->inputs[i] : NULL;
}

const char *ica_ir_attribute(const struct ica_ir_layer *layer, const char *name)
{
    for (const char *key = layer ? layer->attributes : ""; *key;) {
        const char *value = key + strlen(key) + 1;
        if (strcmp(key, name) == 0) {
            return value;
        }
        key = value + strlen(value) + 1;
    }
    return "";
}

size_t ica_ir_parse_list(const char *text, size_t numbers[ICA_IR_MAX_RANK])
{
    for (size_t n = 0; n < ICA_IR_MAX_RANK; n++) {
        char *end = NULL;
        numbers[n] = strtoul(text, &end, 10);
        if (end == text || numbers[n] > UINT16_MAX || (*end && *end != ',')) {
            return 0;
        }
        if (!*end) {
            return n + 1;
        }
        text = end + 1;
    }
    return 0;
}

bool ica_ir_constant(const struct ica_ir_graph *graph, const struct ica_ir_layer *layer,
                     const char *element, struct ica_ir_constant *out)
{
    size_t width = strcmp(element, "i8") == 0 ? 1 : strcmp(element, "f32") == 0 ? 4 : 8;
    size_t file_size = graph->constants->size;
    uint64_t offset = 0;
    *out = (struct ica_ir_constant){.count = 1};
    out->rank = ica_ir_parse_list(ica_ir_attribute(layer, "shape"), out->shape);
    bool is_valid = ica_ir_is(layer, "Const") && out->rank > 0 &&
                    strcmp(ica_ir_attribute(layer, "element_type"), element) == 0 &&
                    ica_text_parse_uint(ica_ir_attribute(layer, "offset"), 0, file_size, &offset);
    for (size_t i = 0; i < out->rank && is_valid; i++) {
        is_valid = ica_size_multiply(out->count, out->shape[i], &out->count);
    }
    if (!is_valid || offset % width || out->count == 0 ||
        out->count > (file_size - offset) / width) {
        return false;
    }
    out->data = graph->constants->data + offset;
    return true;
}
