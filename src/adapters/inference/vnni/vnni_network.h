/* SPDX-License-Identifier: Apache-2.0 */
/* The network port on the VNNI kernels. A run is computed in the thread that begins it. */
#ifndef ICA_ADAPTERS_INFERENCE_VNNI_VNNI_NETWORK_H
#define ICA_ADAPTERS_INFERENCE_VNNI_VNNI_NETWORK_H

#include "adapters/inference/vnni/ir_graph.h"
#include "ports/inference.h"

/* NULL if the processor or the graph is not supported, or memory is short. The network does not
 * refer to `graph`. */
struct ica_network *ica_vnni_network_open(const struct ica_ir_graph *graph, size_t n_streams);

#endif
