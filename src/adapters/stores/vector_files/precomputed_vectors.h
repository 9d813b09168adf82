/* SPDX-License-Identifier: Apache-2.0 */
/* Text embeddings that are installed with the program, made by tools/training/make_text_vectors.py.
 */
#ifndef ICA_ADAPTERS_STORES_VECTOR_FILES_PRECOMPUTED_VECTORS_H
#define ICA_ADAPTERS_STORES_VECTOR_FILES_PRECOMPUTED_VECTORS_H

#include "ports/vector_cache.h"

/* They are read from `folder`/text-vectors-HASH-1.i8 and so on, where HASH is the first 16 digits
 * of the weights' SHA-256. A damaged file is logged and ignored. ICA_ENOMEM. */
enum ica_status ica_precomputed_vectors_open(struct ica_vector_cache **out, const char *folder,
                                             struct ica_error *err) ICA_MUST_CHECK;

#endif
