/* SPDX-License-Identifier: Apache-2.0 */
/* A test embedder without a model: the embedding is the mean colour of each grid cell, which is
 * enough to distinguish a red image from a blue one. */
#ifndef ICA_ADAPTERS_MEMORY_MEMORY_EMBEDDER_H
#define ICA_ADAPTERS_MEMORY_MEMORY_EMBEDDER_H

#include "ports/embedder.h"

#define ICA_MEMORY_EMBEDDER_CELLS 4 /* per side */
#define ICA_MEMORY_EMBEDDER_DIM   (ICA_MEMORY_EMBEDDER_CELLS * ICA_MEMORY_EMBEDDER_CELLS * 3)

/* Open an embedder for images of `side` x `side` (at least ICA_MEMORY_EMBEDDER_CELLS) with
 * ICA_MEMORY_EMBEDDER_DIM numbers per row and three classes: red, green, blue. */
enum ica_status ica_memory_embedder_open(struct ica_embedder **out, uint32_t side,
                                         struct ica_error *err) ICA_MUST_CHECK;

#endif
