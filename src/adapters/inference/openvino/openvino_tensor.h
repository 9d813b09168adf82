/* SPDX-License-Identifier: Apache-2.0 */
/* Converts between the inference port's tensors and OpenVINO's. */
#ifndef ICA_ADAPTERS_INFERENCE_OPENVINO_OPENVINO_TENSOR_H
#define ICA_ADAPTERS_INFERENCE_OPENVINO_OPENVINO_TENSOR_H

#include <openvino/c/openvino.h>

#include "base/error.h"
#include "ports/inference.h"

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

#endif
