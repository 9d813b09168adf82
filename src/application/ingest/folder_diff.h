/* SPDX-License-Identifier: Apache-2.0 */
/* Compares a folder's listing with the paths that a sink has stored. Both are sorted by the bytes
 * of their paths, so one pass is enough and the stored paths can be streamed. */
#ifndef ICA_APPLICATION_INGEST_FOLDER_DIFF_H
#define ICA_APPLICATION_INGEST_FOLDER_DIFF_H

#include "ports/image_folder.h"

/* The caller sets the first four members, all borrowed, and leaves the rest zero. */
struct ica_folder_diff {
    const struct ica_image_folder *folder;
    const struct ica_folder_files *files;
    /* Called, in order, for each file that has no stored path; may be NULL. */
    void (*on_new)(void *context, const struct ica_folder_file *file);
    void *context;

    size_t next;         /* the first file that is not compared yet */
    const char **unread; /* paths that the listing could not read */
    size_t n_unread;
};

/* ICA_ENOMEM. To be cleared whatever is returned. */
enum ica_status ica_folder_diff_begin(struct ica_folder_diff *diff,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* The file at the next stored `path`; NULL if there is none, or if the path is a repeat. */
const struct ica_folder_file *ica_folder_diff_match(struct ica_folder_diff *diff, const char *path);

/* Whether the listing could not have had `path`, so that its absence means nothing: it is below an
 * unreadable folder, too deep, or excluded. */
bool ica_folder_diff_hides(const struct ica_folder_diff *diff, const char *path);

/* Report the files after the last stored path as new. */
void ica_folder_diff_finish(struct ica_folder_diff *diff);

void ica_folder_diff_clear(struct ica_folder_diff *diff);

/* Whether an unmounted disk is likelier than deletion: of `n_stored` files some are missing, and
 * the `n_present` ones are fewer than a quarter. */
static inline bool ica_disk_seems_unmounted(size_t n_stored, size_t n_missing, size_t n_present)
{
    return n_missing > 0 && n_present * 4 < n_stored;
}

#endif
