/* SPDX-License-Identifier: Apache-2.0 */
/* The blob store port as a folder of files that are called by their content's SHA-256. */
#ifndef ICA_ADAPTERS_STORES_BLOB_FOLDER_BLOB_FOLDER_H
#define ICA_ADAPTERS_STORES_BLOB_FOLDER_BLOB_FOLDER_H

#include "ports/blob_store.h"

/* Open the store in the folder `path` (copied), which is made when something is put. ICA_EINVALID
 * (the path is too long), ICA_ENOMEM. */
enum ica_status ica_blob_folder_open(struct ica_blob_store **out, const char *path,
                                     struct ica_error *err) ICA_MUST_CHECK;

#endif
