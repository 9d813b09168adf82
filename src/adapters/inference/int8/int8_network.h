/* SPDX-License-Identifier: Apache-2.0 */
/* The network port on the built-in kernels. A run is computed in the thread that begins it. */
#ifndef ICA_ADAPTERS_INFERENCE_INT8_INT8_NETWORK_H
#define ICA_ADAPTERS_INFERENCE_INT8_INT8_NETWORK_H

#include "adapters/inference/int8/kernels.h"
#include "ports/inference.h"

/* NULL if the graph is not supported, or memory is short. The network does not
 * refer to `graph`. */
struct ica_network *ica_int8_network_open(const struct ica_ir_graph *graph,
                                          const struct ica_int8_kernels *kernels, size_t n_streams);

#endif
