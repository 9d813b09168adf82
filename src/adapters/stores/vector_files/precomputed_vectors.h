/* SPDX-License-Identifier: Apache-2.0 */
/* Text embeddings that are installed with the program, made by tools/training/make_text_vectors.py.
 */
#ifndef ICA_ADAPTERS_STORES_VECTOR_FILES_PRECOMPUTED_VECTORS_H
#define ICA_ADAPTERS_STORES_VECTOR_FILES_PRECOMPUTED_VECTORS_H

#include <stdatomic.h>

#include "ports/vector_cache.h"

/* The port's `find_precomputed`, from `folder`/text-vectors-HASH-1.i8 and so on, where HASH is the
 * first 16 digits of the weights' SHA-256. A damaged file is logged and ignored. `*n_checked`
 * starts at 0, and spares later calls hashing the same files. */
size_t ica_precomputed_vectors_find(const char *folder, atomic_int *n_checked,
                                    const struct ica_text_rows *request);

#endif
