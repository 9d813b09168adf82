/* SPDX-License-Identifier: Apache-2.0 */
/* File operations of the model store: copying with hashing, recursive removal, and syncing to
 * disk. */
#ifndef ICA_ADAPTERS_MODEL_FORMATS_MANIFEST_STORE_FILES_H
#define ICA_ADAPTERS_MODEL_FORMATS_MANIFEST_STORE_FILES_H

#include "base/error.h"
#include "base/parallel.h"
#include "domain/model_package.h"

/* Copy the regular file `path` to the new file `copy_path` (NULL: only read it), and fill in its
 * size and hash. Error messages name the file. */
enum ica_status ica_store_copy(const char *path, const char *copy_path, struct ica_model_file *file,
                               const struct ica_monitor *monitor,
                               struct ica_error *err) ICA_MUST_CHECK;

/* Make sure that a folder's entries are on the disk. */
enum ica_status ica_store_sync_folder(const char *path, struct ica_error *err) ICA_MUST_CHECK;

/* Remove a file, a link or a folder with all that is in it; nothing if it is not there. */
enum ica_status ica_store_remove_tree(const char *path, struct ica_error *err) ICA_MUST_CHECK;

#endif
