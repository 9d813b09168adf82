/* SPDX-License-Identifier: Apache-2.0 */
/* The key store as one JSON file, which only its owner can read. */
#ifndef ICA_ADAPTERS_STORES_KEY_FILE_KEY_FILE_H
#define ICA_ADAPTERS_STORES_KEY_FILE_KEY_FILE_H

#include "ports/key_store.h"

/* Keep keys in the file `path`, copied, which need not exist yet; its folder is made when there is
 * something to keep. ICA_ENOMEM. `*out` must be destroyed. */
enum ica_status ica_key_file_open(struct ica_key_store **out, const char *path,
                                  struct ica_error *err) ICA_MUST_CHECK;

#endif
