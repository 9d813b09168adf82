/* SPDX-License-Identifier: Apache-2.0 */
/* Inspects and rewrites ONNX files. */
#ifndef ICA_ADAPTERS_MODEL_FORMATS_ONNX_ONNX_GRAPH_H
#define ICA_ADAPTERS_MODEL_FORMATS_ONNX_ONNX_GRAPH_H

#include <stddef.h>
#include <stdint.h>

#include "base/buffer.h"
#include "base/error.h"
#include "ports/graph_files.h"
#include "support/onnx/onnx_wire.h"

/* ---- Metadata (onnx_scan.c) ---- */

#define ICA_MAX_ONNX_LOCATION 512
#define ICA_MAX_ONNX_FILES    24

/* An external data file. */
struct ica_onnx_file {
    char location[ICA_MAX_ONNX_LOCATION]; /* path as written; not validated */
    uint64_t min_bytes;                   /* smallest size that holds all its tensors */
};

struct ica_onnx_summary {
    size_t n_files;
    struct ica_onnx_file files[ICA_MAX_ONNX_FILES];
};

/* Scan a model without touching its weights. Fails with ICA_EMODEL (not ONNX, damaged or
 * truncated) or ICA_ETOOLARGE (too many data files, or nested too deep). */
enum ica_status ica_onnx_scan(struct ica_onnx_span model, struct ica_onnx_summary *out,
                              struct ica_error *err) ICA_MUST_CHECK;

/* ---- Subgraphs (onnx_cut.c) ---- */

/* Extracts the subgraph that computes one output from an ONNX file with several towers. Works on
 * the protobuf wire format; tensors are copied unchanged. */

/* Append to `out` the model in `whole` without the nodes, weights, inputs and outputs that
 * `output` does not need. ICA_EMODEL (damaged, or there is no such output), ICA_ETOOLARGE
 * (nested too deep), ICA_ENOMEM. */
enum ica_status ica_onnx_cut(const struct ica_buffer *whole, const char *output,
                             struct ica_buffer *out, struct ica_error *err) ICA_MUST_CHECK;

#endif
