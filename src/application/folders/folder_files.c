/* SPDX-License-Identifier: Apache-2.0 */
/* Frees the list of a folder's files. */
#include "application/folders/folder_files.h"

#include <stdlib.h>

void ica_folder_files_clear(struct ica_folder_files *files)
{
    for (size_t i = 0; i < files->n_items; i++) {
        free(files->items[i].path);
        free(files->items[i].failure);
    }
    free(files->items);
    *files = (struct ica_folder_files){0};
}
