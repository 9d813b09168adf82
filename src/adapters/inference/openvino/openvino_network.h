/* SPDX-License-Identifier: Apache-2.0 */
/* A compiled graph: the network of the inference port. */
#ifndef ICA_ADAPTERS_INFERENCE_OPENVINO_OPENVINO_NETWORK_H
#define ICA_ADAPTERS_INFERENCE_OPENVINO_OPENVINO_NETWORK_H

#include <openvino/c/openvino.h>

#include "ports/inference.h"

/* Takes ownership of `compiled`, even on failure. Allows `n_streams` > 0 concurrent runs.
 * `cache_folder` is where the graph was loaded from, or NULL. Fails with ICA_EMODEL or
 * ICA_ENOMEM. */
enum ica_status ica_openvino_network_open(struct ica_network **out, ov_compiled_model_t *compiled,
                                          size_t n_streams, const char *cache_folder,
                                          struct ica_error *err) ICA_MUST_CHECK;

#endif
