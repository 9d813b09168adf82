/* SPDX-License-Identifier: Apache-2.0 */
/* The vector cache as a folder of files, one per key. */
#ifndef ICA_ADAPTERS_STORES_VECTOR_FILES_VECTOR_FILES_H
#define ICA_ADAPTERS_STORES_VECTOR_FILES_VECTOR_FILES_H

#include "ports/vector_cache.h"

#define ICA_MAX_VECTOR_FILE_BYTES ((size_t)256 << 20)

/* `folder` need not exist yet; with NULL nothing is saved. `precomputed_folder` holds the vectors
 * that are installed with the program, or is NULL. Both are copied. ICA_ENOMEM. */
enum ica_status ica_vector_files_open(struct ica_vector_cache **out, const char *folder,
                                      const char *precomputed_folder,
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
