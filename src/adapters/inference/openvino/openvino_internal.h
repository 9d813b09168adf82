/* SPDX-License-Identifier: Apache-2.0 */
/* What the sources of the OpenVINO adapter share. */
#ifndef ICA_ADAPTERS_INFERENCE_OPENVINO_OPENVINO_INTERNAL_H
#define ICA_ADAPTERS_INFERENCE_OPENVINO_OPENVINO_INTERNAL_H

#include <openvino/c/openvino.h>
#include <stddef.h>

#include "base/error.h"
#include "ports/inference.h"

/* ---- Errors (openvino_tensor.c, which needs no other file) ---- */

/* Log OpenVINO's error text (which OpenVINO owns) and set `err` to "WHAT failed". Returns
 * ICA_EMODEL. */
enum ica_status ica_openvino_error(struct ica_error *err, const char *what, ov_status_e code);

/* ---- Tensor conversion (openvino_tensor.c) --------------------------------------------------- */

/* ICA_ELEMENT_OTHER for types that the port does not support. */
enum ica_element ica_openvino_element(ov_element_type_e type);

/* Make `request` read its input from the caller's memory, which must stay valid. Fails with
 * ICA_EMODEL. */
enum ica_status ica_openvino_tensor_bind(ov_infer_request_t *request,
                                         const struct ica_tensor *input,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* Copy what `request` has computed to the caller's memory. ICA_EMODEL (no such output, or of
 * another type or size). */
enum ica_status ica_openvino_tensor_copy(const ov_infer_request_t *request,
                                         const struct ica_tensor *output,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* Get an output's shape. Fails with ICA_EMODEL (no such output, or too many dimensions). */
enum ica_status ica_openvino_tensor_shape(const ov_infer_request_t *request, const char *name,
                                          size_t *rank, size_t sides[ICA_MAX_TENSOR_RANK],
                                          struct ica_error *err) ICA_MUST_CHECK;

/* ---- A graph's inputs and outputs (openvino_graph.c) ----------------------------------------- */

/* Fill `*out`. ICA_EMODEL (more inputs or outputs than the port carries). */
enum ica_status ica_openvino_graph_read(const ov_model_t *model, struct ica_graph_info *out,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Report why the file could not be read, with the first relevant line of OpenVINO's message.
 * Returns ICA_EMODEL. */
enum ica_status ica_openvino_graph_error(const char *path, struct ica_error *err);

/* ---- Compiled graphs (openvino_network.c) ---------------------------------------------------- */

/* Takes ownership of `compiled`, even on failure. Allows `n_streams` > 0 concurrent runs.
 * `cache_folder` is where the graph was loaded from, or NULL. Fails with ICA_EMODEL or
 * ICA_ENOMEM. */
enum ica_status ica_openvino_network_open(struct ica_network **out, ov_compiled_model_t *compiled,
                                          size_t n_streams, const char *cache_folder,
                                          struct ica_error *err) ICA_MUST_CHECK;

/* ---- Detecting faulty streams (stream_check.c) ----------------------------------------------- */

/* Run one input on all streams at once; false if their outputs differ. True where that cannot be
 * tried: for a graph with dynamic input shapes, or one that fails, which its first use reports. */
bool ica_openvino_streams_agree(const ov_compiled_model_t *compiled, size_t n_streams);

#endif
