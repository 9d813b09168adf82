/* SPDX-License-Identifier: Apache-2.0 */
/* Text embeddings that are installed with the program, made by tools/training/make_text_vectors.py.
 */
#ifndef ICA_ADAPTERS_STORES_VECTOR_FILES_PRECOMPUTED_VECTORS_H
#define ICA_ADAPTERS_STORES_VECTOR_FILES_PRECOMPUTED_VECTORS_H

#include "ports/vector_cache.h"

/* The port's `find_precomputed`, from `folder`/text-vectors-HASH-1.i8 and so on, where HASH is the
 * first 16 digits of the weights' SHA-256. A damaged file is logged and ignored. */
size_t ica_precomputed_vectors_find(const char *folder, const struct ica_text_rows *request);

#endif
