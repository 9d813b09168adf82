/* SPDX-License-Identifier: Apache-2.0 */
/* The store of user-defined (few-shot) concepts as one JSON file. It is reread on every use, so
 * processes see each other's changes. With concurrent writers, the last one wins. */
#ifndef ICA_ADAPTERS_STORES_CONCEPT_FILE_CONCEPT_FILE_H
#define ICA_ADAPTERS_STORES_CONCEPT_FILE_CONCEPT_FILE_H

#include "ports/concept_store.h"

/* Open the store in the file `path` (copied). The file and its folder are created on the first
 * write. `*out` must be destroyed. Fails with ICA_ENOMEM. */
enum ica_status ica_concept_file_open(struct ica_concept_store **out, const char *path,
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
