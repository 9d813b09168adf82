/* SPDX-License-Identifier: Apache-2.0 */
/* The key store as one JSON file, which only its owner can read. */
#ifndef ICA_ADAPTERS_STORES_KEY_FILE_KEY_FILE_H
#define ICA_ADAPTERS_STORES_KEY_FILE_KEY_FILE_H

#include "ports/key_store.h"

/* Open the store in the file `path` (copied). The file and its folder are created on the first
 * write. The file `marker` (copied; "": none) records that there have been keys; its folder is not
 * created. `*out` must be destroyed. Fails with ICA_ENOMEM. */
enum ica_status ica_key_file_open(struct ica_key_store **out, const char *path, const char *marker,
                                  struct ica_error *err) ICA_MUST_CHECK;

#endif
