/* SPDX-License-Identifier: Apache-2.0 */
/* Compiled graphs on the disk. OpenVINO keeps them, but trusts whatever it finds there, and knows
 * them by path, time and size of the graph's own file: new weights beside an old graph would go
 * unnoticed, and so would a damaged file. So each graph has a folder of its own, named by all that
 * it depends on, with a hash beside what OpenVINO has put there. */
#ifndef ICA_ADAPTERS_INFERENCE_OPENVINO_GRAPH_CACHE_H
#define ICA_ADAPTERS_INFERENCE_OPENVINO_GRAPH_CACHE_H

#include "ports/inference.h"

struct ica_graph_cache {
    char *folder;          /* owned; NULL where nothing can be kept */
    const char *cache_dir; /* borrowed: the folder above it */
    int lock;              /* others leave the folder alone meanwhile */
    bool is_sealed_anew;   /* a graph was put there since it was opened */
};

/* Open the folder for the graph as `config` wants it compiled. It holds what was sealed there,
 * whole, or nothing: then others who want the graph wait until the folder is closed, and graphs
 * that nobody has opened for 30 days are evicted. */
struct ica_graph_cache ica_graph_cache_open(const struct ica_network_config *config);

/* Keep what OpenVINO has put into the folder. What fails costs time only. */
void ica_graph_cache_seal(struct ica_graph_cache *cache);

void ica_graph_cache_close(struct ica_graph_cache *cache);

#endif
