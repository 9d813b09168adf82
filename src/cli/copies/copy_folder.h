/* SPDX-License-Identifier: Apache-2.0 */
/* A folder that photos are copied or linked into, and the names in it. */
#ifndef ICA_CLI_COPIES_COPY_FOLDER_H
#define ICA_CLI_COPIES_COPY_FOLDER_H

#include "exports/copy_names.h"

/* Open or create `name` below the open folder `parent`, and list its entries. If it cannot be
 * opened, `fd` is -1 and errno is set. Close `folder` even on failure. */
enum ica_status ica_copy_folder_open(struct ica_copy_folder *folder, int parent, const char *name,
                                     bool link, struct ica_error *err) ICA_MUST_CHECK;

void ica_copy_folder_close(struct ica_copy_folder *folder);

#endif
