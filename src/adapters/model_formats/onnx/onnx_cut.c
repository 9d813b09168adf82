/* SPDX-License-Identifier: Apache-2.0 */
/* Extracts a subgraph. ONNX nodes are topologically sorted, so one backward pass finds all that are
 * needed. */
#include "adapters/model_formats/onnx/onnx_graph.h"

#include <search.h>
#include <stdlib.h>

#include "base/memory.h"
#include "support/onnx/onnx_wire.h"

#define MAX_DEPTH 48

/* Field numbers of onnx.proto. */
enum { MODEL_GRAPH = 7 };
enum {
    GRAPH_TENSOR = 5,
    GRAPH_INPUT = 11,
    GRAPH_OUTPUT = 12,
    GRAPH_SHAPE = 13,
    GRAPH_QUANTIZATION = 14,
    GRAPH_SPARSE = 15
};
enum { ATTRIBUTE_GRAPH = 6, ATTRIBUTE_GRAPHS = 11 };
enum { VALUE_NAME = 1, TENSOR_NAME = 8, SPARSE_VALUES = 1 };

struct item {
    struct ica_onnx_field field;
    bool is_kept;
};

struct cut {
    const char *output;
    struct item *items; /* the graph's fields */
    size_t n_items;
    size_t capacity;
    void *needed; /* names, as a tree of tsearch(); each is a struct ica_onnx_span in a field */
    struct ica_error *err;
};

static enum ica_status damaged(struct ica_error *err)
{
    return ica_error_set(err, ICA_EMODEL, "The ONNX graph is damaged.");
}

/* ---- Names ----------------------------------------------------------------------------------- */

static bool is_needed(const struct cut *cut, struct ica_onnx_span name)
{
    return name.at < name.end && tfind(&name, &cut->needed, ica_onnx_compare) != NULL;
}

/* An empty name is an omitted optional input. */
static enum ica_status mark_needed(struct cut *cut, struct ica_onnx_span name)
{
    if (name.at == name.end || is_needed(cut, name)) {
        return ICA_OK;
    }
    struct ica_onnx_span *copy = malloc(sizeof *copy);
    if (copy) {
        *copy = name;
    }
    if (!copy || !tsearch(copy, &cut->needed, ica_onnx_compare)) {
        free(copy);
        return ica_error_nomem(cut->err, "a graph");
    }
    return ICA_OK;
}

static enum ica_status need_inputs(struct cut *cut, struct ica_onnx_span node, unsigned depth);

/* The graphs in an attribute may read any name of the graphs around them. The depth is bounded, so
 * these functions may call each other. */
static enum ica_status need_attribute(struct cut *cut, struct ica_onnx_span attribute,
                                      unsigned depth)
{
    enum ica_status status = ICA_OK;
    struct ica_onnx_field graph;
    while (attribute.at < attribute.end && !status) {
        if (!ica_onnx_read_field(&attribute, &graph)) {
            return damaged(cut->err);
        }
        bool is_graph = graph.number == ATTRIBUTE_GRAPH || graph.number == ATTRIBUTE_GRAPHS;
        struct ica_onnx_span rest = is_graph ? graph.content : (struct ica_onnx_span){0};
        struct ica_onnx_field node;
        while (rest.at < rest.end && !status) {
            if (!ica_onnx_read_field(&rest, &node)) {
                return damaged(cut->err);
            }
            /* A subgraph's output may directly name a value of an outer graph. */
            status = node.number == ICA_ONNX_GRAPH_NODE ? need_inputs(cut, node.content, depth + 1)
                     : node.number == GRAPH_OUTPUT
                         ? mark_needed(cut, ica_onnx_find(node.content, VALUE_NAME))
                         : ICA_OK;
        }
    }
    return status;
}

static enum ica_status need_inputs(struct cut *cut, struct ica_onnx_span node, unsigned depth)
{
    enum ica_status status = ICA_OK;
    struct ica_onnx_field field;
    if (depth > MAX_DEPTH) {
        return ica_error_set(cut->err, ICA_ETOOLARGE, "The ONNX graph is nested too deeply.");
    }
    while (node.at < node.end && !status) {
        if (!ica_onnx_read_field(&node, &field)) {
            return damaged(cut->err);
        }
        if (field.number == ICA_ONNX_NODE_INPUT) {
            status = mark_needed(cut, field.content);
        } else if (field.number == ICA_ONNX_NODE_ATTRIBUTE) {
            status = need_attribute(cut, field.content, depth);
        }
    }
    return status;
}

/* ---- Choosing -------------------------------------------------------------------------------- */

static bool has_needed_output(const struct cut *cut, struct ica_onnx_span node)
{
    struct ica_onnx_field field;
    while (node.at < node.end && ica_onnx_read_field(&node, &field)) {
        if (field.number == ICA_ONNX_NODE_OUTPUT && is_needed(cut, field.content)) {
            return true;
        }
    }
    return false;
}

static enum ica_status choose_nodes(struct cut *cut)
{
    enum ica_status status = ICA_OK;
    for (size_t i = cut->n_items; i-- > 0 && !status;) {
        struct item *item = &cut->items[i];
        if (item->field.number == ICA_ONNX_GRAPH_NODE &&
            has_needed_output(cut, item->field.content)) {
            item->is_kept = true;
            status = need_inputs(cut, item->field.content, 0);
        }
    }
    return status;
}

/* Intermediate shapes and quantization annotations are only hints, so they are dropped. */
static void choose_others(struct cut *cut)
{
    for (size_t i = 0; i < cut->n_items; i++) {
        struct item *item = &cut->items[i];
        struct ica_onnx_span content = item->field.content;
        switch (item->field.number) {
        case ICA_ONNX_GRAPH_NODE:
            break;
        case GRAPH_TENSOR:
            item->is_kept = is_needed(cut, ica_onnx_find(content, TENSOR_NAME));
            break;
        case GRAPH_SPARSE:
            item->is_kept =
                is_needed(cut, ica_onnx_find(ica_onnx_find(content, SPARSE_VALUES), TENSOR_NAME));
            break;
        case GRAPH_INPUT:
            item->is_kept = is_needed(cut, ica_onnx_find(content, VALUE_NAME));
            break;
        case GRAPH_OUTPUT:
            item->is_kept = ica_onnx_is_called(ica_onnx_find(content, VALUE_NAME), cut->output);
            break;
        case GRAPH_SHAPE:
        case GRAPH_QUANTIZATION:
            item->is_kept = false;
            break;
        default:
            item->is_kept = true;
            break;
        }
    }
}

static enum ica_status add_item(struct cut *cut, const struct ica_onnx_field *field)
{
    if (!ICA_RESERVE(cut->items, cut->capacity, cut->n_items + 1)) {
        return ica_error_nomem(cut->err, "a graph");
    }
    cut->items[cut->n_items++] = (struct item){.field = *field};
    return ICA_OK;
}

static enum ica_status list_items(struct cut *cut, struct ica_onnx_span graph)
{
    enum ica_status status = ICA_OK;
    struct ica_onnx_field field;
    while (graph.at < graph.end && !status) {
        if (!ica_onnx_read_field(&graph, &field)) {
            return damaged(cut->err);
        }
        status = add_item(cut, &field);
    }
    return status;
}

static enum ica_status need_output(struct cut *cut, const char *name)
{
    for (size_t i = 0; i < cut->n_items; i++) {
        const struct ica_onnx_field *field = &cut->items[i].field;
        struct ica_onnx_span other = ica_onnx_find(field->content, VALUE_NAME);
        if (field->number == GRAPH_OUTPUT && ica_onnx_is_called(other, name)) {
            return mark_needed(cut, other);
        }
    }
    return ica_error_set(cut->err, ICA_EMODEL, "The ONNX graph has no output %.80s.", name);
}

static enum ica_status choose(struct cut *cut, struct ica_onnx_span graph)
{
    enum ica_status status = list_items(cut, graph);
    status = status ? status : need_output(cut, cut->output);
    status = status ? status : choose_nodes(cut);
    if (!status) {
        choose_others(cut);
    }
    return status;
}

/* ---- Writing --------------------------------------------------------------------------------- */

static enum ica_status append(struct ica_buffer *out, struct ica_onnx_span span,
                              struct ica_error *err)
{
    return ica_buffer_append(out, span.at, (size_t)(span.end - span.at), err);
}

static enum ica_status append_graph(const struct cut *cut, struct ica_buffer *out)
{
    enum ica_status status = ICA_OK;
    struct ica_buffer graph = {.max_bytes = out->max_bytes};
    for (size_t i = 0; i < cut->n_items && !status; i++) {
        if (cut->items[i].is_kept) {
            status = append(&graph, cut->items[i].field.whole, cut->err);
        }
    }
    status =
        status ? status : ica_onnx_append_bytes(out, MODEL_GRAPH, graph.data, graph.size, cut->err);
    ica_buffer_clear(&graph);
    return status;
}

enum ica_status ica_onnx_cut(const struct ica_buffer *whole, const char *output,
                             struct ica_buffer *out, struct ica_error *err)
{
    struct cut cut = {.output = output, .err = err};
    struct ica_onnx_span rest = {whole->data,
                                 whole->size ? whole->data + whole->size : whole->data};
    struct ica_onnx_field field;
    enum ica_status status = ICA_OK;
    bool has_graph = false;
    while (rest.at < rest.end && !status) {
        if (!ica_onnx_read_field(&rest, &field) || (field.number == MODEL_GRAPH && has_graph)) {
            status = damaged(err);
        } else if (field.number == MODEL_GRAPH) {
            has_graph = true;
            status = choose(&cut, field.content);
            status = status ? status : append_graph(&cut, out);
        } else {
            status = append(out, field.whole, err);
        }
    }
    tdestroy(cut.needed, free);
    free(cut.items);
    return status || has_graph ? status : damaged(err);
}
