/* SPDX-License-Identifier: Apache-2.0 */
/* The image folder port on a real folder. */
#ifndef ICA_ADAPTERS_SYSTEM_FOLDER_WALKED_FOLDER_H
#define ICA_ADAPTERS_SYSTEM_FOLDER_WALKED_FOLDER_H

#include "ports/image_folder.h"

/* Texts and patterns are borrowed while the folder is open. */
struct ica_walked_folder_options {
    bool recursive;
    size_t max_file_bytes;
    const struct ica_path_patterns *excluded; /* NULL: none */
    const char *followed;                     /* see ica_image_folder */
    const char *target;                       /* a subfolder to skip: see ica_walk_options */
};

/* Open the folder `given` (borrowed). Errors name the folder: ICA_EINVALID (not a folder),
 * ICA_ENOTFOUND, ICA_EDENIED, ICA_EIO, ICA_ENOMEM. */
enum ica_status ica_walked_folder_open(struct ica_image_folder **out, const char *given,
                                       const struct ica_walked_folder_options *options,
                                       struct ica_error *err) ICA_MUST_CHECK;

#endif
