/* SPDX-License-Identifier: Apache-2.0 */
/* The blob store port as a folder of files named by the SHA-256 of their content. */
#ifndef ICA_ADAPTERS_STORES_BLOB_FOLDER_BLOB_FOLDER_H
#define ICA_ADAPTERS_STORES_BLOB_FOLDER_BLOB_FOLDER_H

#include "ports/blob_store.h"

/* Open the store in the folder `path` (copied), which is created on the first write. Fails with
 * ICA_EINVALID (the path is too long) or ICA_ENOMEM. */
enum ica_status ica_blob_folder_open(struct ica_blob_store **out, const char *path,
                                     struct ica_error *err) ICA_MUST_CHECK;

#endif
