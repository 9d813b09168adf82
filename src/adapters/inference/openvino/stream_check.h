/* SPDX-License-Identifier: Apache-2.0 */
/* OpenVINO 2026.4 sets up the streams of a graph in parallel, and now and then one of them computes
 * garbage from then on, without an error: in up to one load of five for ViT-B in float32. */
#ifndef ICA_ADAPTERS_INFERENCE_OPENVINO_STREAM_CHECK_H
#define ICA_ADAPTERS_INFERENCE_OPENVINO_STREAM_CHECK_H

#include <openvino/c/openvino.h>
#include <stdbool.h>
#include <stddef.h>

/* Run one input on all streams at once; false if their outputs differ. True where that cannot be
 * tried: for a graph with dynamic input shapes, or one that fails, which its first use reports. */
bool ica_openvino_streams_agree(const ov_compiled_model_t *compiled, size_t n_streams);

#endif
