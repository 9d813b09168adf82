/* SPDX-License-Identifier: Apache-2.0 */
/* Verifies graph files, and caches their compiled form. */
#ifndef ICA_ADAPTERS_INFERENCE_OPENVINO_GRAPH_CACHE_H
#define ICA_ADAPTERS_INFERENCE_OPENVINO_GRAPH_CACHE_H

#include "ports/inference.h"

/* ---- Checks the files of a graph against the hashes in its package ---- */

/* Check the graph, its weights, and the package's small files, such as the tokenizer. Large files
 * of other graphs are skipped. ICA_EMODEL names the first file that differs. */
enum ica_status ica_graph_files_check(const struct ica_network_config *config,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* ---- The cache ---- */

/* Disk cache of compiled graphs. OpenVINO trusts its cache files, and keys them only by the graph
 * file's path, time and size, so it would miss new weights or a damaged entry. Each graph therefore
 * gets a folder named after everything it depends on, "sealed" with a hash of what OpenVINO wrote
 * there. */

struct ica_graph_cache {
    char *folder;          /* owned; NULL if caching is unavailable */
    const char *cache_dir; /* borrowed: the parent of `folder` */
    int lock;              /* file descriptor that locks the folder while it is open */
    bool is_sealed_anew;   /* a graph was added since the folder was opened */
};

/* Open the cache folder for `config`. It holds either a verified graph or nothing. On a miss, other
 * users of the graph wait until the folder is closed, and graphs unused for 30 days are evicted. */
struct ica_graph_cache ica_graph_cache_open(const struct ica_network_config *config);

/* Record the hash of what OpenVINO wrote. A failure only causes a later cache miss. */
void ica_graph_cache_seal(struct ica_graph_cache *cache);

void ica_graph_cache_close(struct ica_graph_cache *cache);

#endif
