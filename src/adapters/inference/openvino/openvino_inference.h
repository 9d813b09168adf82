/* SPDX-License-Identifier: Apache-2.0 */
/* The inference port on OpenVINO's C API: graphs in ONNX and in OpenVINO's own form (IR). */
#ifndef ICA_ADAPTERS_INFERENCE_OPENVINO_OPENVINO_INFERENCE_H
#define ICA_ADAPTERS_INFERENCE_OPENVINO_OPENVINO_INFERENCE_H

#include "ports/inference.h"

/* Start OpenVINO. Fails with ICA_EMODEL (incomplete installation) or ICA_ENOMEM. */
enum ica_status ica_openvino_inference_open(struct ica_inference **out,
                                            struct ica_error *err) ICA_MUST_CHECK;

/* Point `*out` at the name of the device in `list` that `wanted` means, as
 * ica_network_config.device defines it. Fails with ICA_EINVALID. */
enum ica_status ica_openvino_choose_device(const struct ica_device list[], size_t n,
                                           const char *wanted, const char **out,
                                           struct ica_error *err) ICA_MUST_CHECK;

#endif
