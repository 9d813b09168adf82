/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the files beside a photo that hold facts about it: XMP sidecars and Takeout's JSON. */
#ifndef ICA_APPLICATION_FOLDERS_FACT_FILES_H
#define ICA_APPLICATION_FOLDERS_FACT_FILES_H

#include <stdbool.h>
#include <stddef.h>

#include "ports/image_folder.h"

/* The XMP and JSON files of a listing, from which it borrows. Starts all zero. */
struct ica_fact_files {
    const struct ica_folder_file **items; /* owned; by path, ignoring case */
    size_t n;
    bool has_json;
};

/* The sidecars of one photo; NULL where there is none. */
struct ica_photo_files {
    const struct ica_folder_file *json;
    const struct ica_folder_file *xmp[2]; /* IMG.xmp, then IMG.JPG.xmp, which takes precedence */
    /* Bytes of the photo's name that the JSON file's title must begin with, because its own name is
     * too short to tell whose it is; or 0. */
    size_t title_bytes;
};

/* ICA_ENOMEM. To be cleared whatever is returned. */
enum ica_status ica_fact_files_index(struct ica_fact_files *index,
                                     const struct ica_folder_files *files,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* `path` is relative to the same folder as the listing. */
struct ica_photo_files ica_fact_files_of(const struct ica_fact_files *index, const char *path);

void ica_fact_files_clear(struct ica_fact_files *index);

#endif
