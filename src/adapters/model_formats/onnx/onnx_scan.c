/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/model_formats/onnx/onnx_graph.h"

#include <string.h>

#include "base/memory.h"
#include "base/text.h"

#define MAX_DEPTH      48 /* graphs in attributes of nodes in graphs ... */
#define MAX_IR_VERSION 1000
#define DATA_EXTERNAL  1 /* TensorProto.DataLocation.EXTERNAL */

/* The numbers of the fields that are read. */
enum { MODEL_IR_VERSION = 1, TENSOR_DATA_LOCATION = 14, ENTRY_KEY = 1, ENTRY_VALUE = 2 };

/* The messages that lead to tensors, and OTHER, which is skipped. */
enum message { OTHER, MODEL, GRAPH, NODE, ATTRIBUTE, TENSOR, SPARSE_TENSOR, FUNCTION, ENTRY };

static const struct {
    enum message in;
    uint64_t field;
    enum message is;
} children[] = {
    {MODEL, 7, GRAPH},
    {MODEL, 25, FUNCTION},
    {GRAPH, 1, NODE},
    {GRAPH, 5, TENSOR},
    {GRAPH, 15, SPARSE_TENSOR},
    {FUNCTION, 7, NODE},
    {NODE, 5, ATTRIBUTE},
    {ATTRIBUTE, 5, TENSOR},
    {ATTRIBUTE, 6, GRAPH},
    {ATTRIBUTE, 10, TENSOR},
    {ATTRIBUTE, 11, GRAPH},
    {ATTRIBUTE, 22, SPARSE_TENSOR},
    {ATTRIBUTE, 23, SPARSE_TENSOR},
    {SPARSE_TENSOR, 1, TENSOR},
    {SPARSE_TENSOR, 2, TENSOR},
    {TENSOR, 13, ENTRY},
};

/* What is known of the tensor that is being read. */
struct tensor {
    bool is_external;
    char location[ICA_MAX_ONNX_LOCATION];
    uint64_t offset;
    uint64_t length;
};

struct scan {
    const uint8_t *first_byte;
    struct ica_onnx_summary *out;
    struct tensor tensor;
    uint64_t ir_version;
    bool has_graph;
    struct ica_error *err;
};

static enum ica_status damaged(const struct scan *scan, const uint8_t *at)
{
    if (!scan->has_graph && !scan->ir_version) {
        return ica_error_set(scan->err, ICA_EMODEL, "Not an ONNX graph.");
    }
    return ica_error_set(scan->err, ICA_EMODEL,
                         "The ONNX graph is damaged or truncated near byte %td.",
                         at - scan->first_byte);
}

static enum message child_of(enum message message, uint64_t number)
{
    for (size_t i = 0; i < ICA_ARRAY_LEN(children); i++) {
        if (children[i].in == message && children[i].field == number) {
            return children[i].is;
        }
    }
    return OTHER;
}

static void note_number(struct scan *scan, enum message message, const struct ica_onnx_field *field)
{
    if (message == MODEL && field->number == MODEL_IR_VERSION) {
        scan->ir_version = field->value;
    } else if (message == TENSOR && field->number == TENSOR_DATA_LOCATION) {
        scan->tensor.is_external = field->value == DATA_EXTERNAL;
    }
}

/* One member of a tensor's external data. A value that is too long or no text counts as empty. */
static enum ica_status note_entry(struct scan *scan, struct ica_onnx_span entry)
{
    struct ica_onnx_span key = ica_onnx_find(entry, ENTRY_KEY);
    struct ica_onnx_span bytes = ica_onnx_find(entry, ENTRY_VALUE);
    size_t size = (size_t)(bytes.end - bytes.at);
    char value[ICA_MAX_ONNX_LOCATION] = "";
    if (size > 0 && size < sizeof value && !memchr(bytes.at, 0, size)) {
        memcpy(value, bytes.at, size);
    }
    bool is_offset = ica_onnx_is_called(key, "offset");
    if (ica_onnx_is_called(key, "location")) {
        memcpy(scan->tensor.location, value, sizeof value);
        if (!value[0]) {
            return ica_error_set(scan->err, ICA_EMODEL,
                                 "The ONNX graph has an invalid external-data path.");
        }
    } else if ((is_offset || ica_onnx_is_called(key, "length")) &&
               !ica_text_parse_uint(value, 0, UINT64_MAX >> 2,
                                    is_offset ? &scan->tensor.offset : &scan->tensor.length)) {
        return ica_error_set(
            scan->err, ICA_EMODEL,
            "The ONNX graph has the invalid value \"%.40s\" as the %s of its external data.", value,
            is_offset ? "offset" : "length");
    }
    return ICA_OK;
}

static enum ica_status end_tensor(struct scan *scan)
{
    const struct tensor *tensor = &scan->tensor;
    struct ica_onnx_summary *out = scan->out;
    if (!tensor->is_external) {
        return ICA_OK;
    }
    if (!tensor->location[0]) {
        return ica_error_set(scan->err, ICA_EMODEL,
                             "The ONNX graph uses external data without a path.");
    }
    size_t i = 0;
    while (i < out->n_files && strcmp(out->files[i].location, tensor->location) != 0) {
        i++;
    }
    if (i == ICA_MAX_ONNX_FILES) {
        return ica_error_set(scan->err, ICA_ETOOLARGE,
                             "The ONNX graph uses more than %d external-data files.",
                             ICA_MAX_ONNX_FILES);
    }
    if (i == out->n_files) {
        out->n_files++;
        memcpy(out->files[i].location, tensor->location, sizeof tensor->location);
    }
    uint64_t end = tensor->offset + tensor->length;
    out->files[i].min_bytes = out->files[i].min_bytes > end ? out->files[i].min_bytes : end;
    return ICA_OK;
}

/* The depth is bounded, so this may call itself. */
static enum ica_status scan_message(struct scan *scan, enum message message,
                                    struct ica_onnx_span whole, unsigned depth)
{
    if (depth > MAX_DEPTH) {
        return ica_error_set(scan->err, ICA_ETOOLARGE, "The ONNX graph is nested too deeply.");
    }
    if (message == TENSOR) {
        scan->tensor = (struct tensor){0};
    }
    scan->has_graph |= message == GRAPH;
    for (struct ica_onnx_span rest = whole; rest.at < rest.end;) {
        struct ica_onnx_field field;
        if (!ica_onnx_read_field(&rest, &field)) {
            return damaged(scan, rest.at);
        }
        enum message child = field.content.at ? child_of(message, field.number) : OTHER;
        note_number(scan, message, &field);
        enum ica_status status =
            child == OTHER ? ICA_OK : scan_message(scan, child, field.content, depth + 1);
        if (status) {
            return status;
        }
    }
    if (message == ENTRY) {
        return note_entry(scan, whole);
    }
    return message == TENSOR ? end_tensor(scan) : ICA_OK;
}

enum ica_status ica_onnx_scan(struct ica_onnx_span model, struct ica_onnx_summary *out,
                              struct ica_error *err)
{
    *out = (struct ica_onnx_summary){0};
    struct scan scan = {.first_byte = model.at, .out = out, .err = err};
    enum ica_status status = scan_message(&scan, MODEL, model, 0);
    bool is_model = scan.has_graph && scan.ir_version > 0 && scan.ir_version <= MAX_IR_VERSION;
    if (!status && !is_model) {
        return ica_error_set(err, ICA_EMODEL, "Not an ONNX graph.");
    }
    return status;
}
