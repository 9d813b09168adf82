/* SPDX-License-Identifier: Apache-2.0 */
/* The names that Google Takeout gives to a photo's JSON file (docs/formats.md). */
#ifndef ICA_DOMAIN_IMAGE_TAKEOUT_NAME_H
#define ICA_DOMAIN_IMAGE_TAKEOUT_NAME_H

#include <stddef.h>

struct ica_file_lookup {
    /* The file at `path`, or NULL. Case matters only in the first `exact` bytes. */
    const void *(*find)(const void *files, const char *path, size_t exact);
    const void *files;
};

struct ica_takeout_match {
    const void *file; /* as the lookup returned it; NULL if the photo has no JSON file */
    /* Bytes of the photo's name that the file's title must begin with, because its own name is too
     * short to tell whose it is; or 0. */
    size_t title_bytes;
    bool is_of_original; /* the photo is named like an edit, and has no file of its own */
};

/* Find the JSON file of the photo at `path`. An edited copy shares that of its original. */
struct ica_takeout_match ica_takeout_find_json(struct ica_file_lookup lookup, const char *path);

/* The rest of `path` below the last folder that is named like a part of an export: "Takeout",
 * "Takeout 2", "takeout-001". It is the same in all parts. NULL if there is no such folder. */
const char *ica_takeout_path_below(const char *path);

/* Whether the file's folder has the English name of one for locked or binned photos. */
bool ica_takeout_folder_sounds_private(const char *path);

/* Whether a JSON file with this title can be that of the photo at `path`. An empty title can. */
bool ica_takeout_title_fits(const char *title, const char *path, size_t title_bytes);

#endif
