/* SPDX-License-Identifier: Apache-2.0 */
/* Lists of a folder's files (ports/image_folder.h). */
#ifndef ICA_APPLICATION_FOLDERS_FOLDER_FILES_H
#define ICA_APPLICATION_FOLDERS_FOLDER_FILES_H

#include "ports/image_folder.h"

/* Free everything and return to all zero. */
void ica_folder_files_clear(struct ica_folder_files *files);

#endif
