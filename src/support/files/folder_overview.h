/* SPDX-License-Identifier: Apache-2.0 */
/* What a folder browser shows: where to start, and subfolders with their numbers of images. */
#ifndef ICA_SUPPORT_FILES_FOLDER_OVERVIEW_H
#define ICA_SUPPORT_FILES_FOLDER_OVERVIEW_H

#include <limits.h>
#include <stddef.h>

#include "base/error.h"

struct ica_image_count {
    size_t n;        /* files named like images, at any depth */
    bool is_partial; /* counting ran out of time, so there may be more */
};

typedef enum ica_status ica_subfolder_visit(void *context, const char *name,
                                            struct ica_image_count count, struct ica_error *err);

/* Visit the subfolders of `folder` that an import would enter, and count all its images. Counting
 * takes about a second at most. Fails if `folder` cannot be read, or with what `visit` returns. */
enum ica_status ica_folder_overview(const char *folder, ica_subfolder_visit *visit, void *context,
                                    struct ica_image_count *total,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Find the user's Pictures folder, under the name that the desktop gave it in the user's language.
 * Falls back to the home folder, and then to "/". */
void ica_pictures_folder(char path[static PATH_MAX]);

#define ICA_SHOWN_PATH_SIZE ((size_t)3 * PATH_MAX)

/* Write `path` in UTF-8, name by name (base/encoding.h). False if memory is short. */
bool ica_folder_path_show(const char *path, char text[static ICA_SHOWN_PATH_SIZE]);

/* The reverse: returns `path`, filled with the existing path that is shown as `text`, or `text` if
 * there is none. An exact name wins. A leading "~" stands for the user's home folder. */
const char *ica_folder_path_find(const char *text, char path[static PATH_MAX]);

#endif
