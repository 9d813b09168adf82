/* SPDX-License-Identifier: Apache-2.0 */
/* Sorting the images into folders, one per group: `--copy-to` and `--link-to`.
 *
 * Each image comes with what belongs to it (copies/companions.h), under names that every system
 * takes. Nothing that exists is ever overwritten, and no file has its name before it is complete.
 * Until all are there a file in the folder says so, and the same command goes on with what is
 * missing. */
#ifndef ICA_CLI_FOLDERS_H
#define ICA_CLI_FOLDERS_H

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"
#include "cli/copies/uploads.h"
#include "cli/copies/video_files.h"
#include "cli/progress.h"
#include "cli/settings.h"
#include "domain/result.h"
#include "support/files/walk.h"

/* Where the images go. */
struct ica_folders {
    const char *path;
    bool link;                        /* absolute symbolic links instead of copies */
    bool by_theme;                    /* nest the groups' folders, if the result has themes */
    bool quiet;                       /* do not tell which files have another name there */
    struct ica_progress *progress;    /* NULL: nobody watches */
    const struct ica_upload *uploads; /* one for each file, which is the store's; or NULL */
    /* All files among the images, or NULL. Events take their videos from these. */
    const struct ica_found_list *found;
    ica_takeout_read *takeout;           /* reads the dates of videos; may be NULL */
    struct ica_withheld_images withheld; /* borrowed */
};

/* Where the settings want them; the path is "" for nowhere. */
struct ica_folders ica_folders_wanted(const struct ica_settings *settings,
                                      struct ica_progress *progress);

/* Make the folder `path`, or take it as it is if it is there and empty, but for what systems put
 * into each, if it was not filled to the end, or if it may hold the result of the same command:
 * that shows when it is filled. `in_groups` says that it will be ica_folders_fill() that does it.
 * ICA_EINVALID when it holds something else. */
enum ica_status ica_folders_prepare(const char *path, bool in_groups,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* The same for a folder that must be new or empty. */
enum ica_status ica_folders_prepare_empty(const char *path, struct ica_error *err) ICA_MUST_CHECK;

/* Put each image into a folder of its group: "00 black shoes", "01 dogs", ..., and "unclustered".
 * With `by_theme` these are "Dogs/01 dogs in the snow", ..., and "unclustered".
 * Events are named by date instead (copies/event_folders.h) and get their videos; those that fit
 * none go to "other videos".
 * `files` are the paths that the run was given, those that could not be read included, in order. A
 * file that fails stops no other; the first failure is returned, with a message that names the
 * file. ICA_EINVALID when other files are there than this call would put, ICA_ECANCELLED,
 * ICA_ENOMEM and ICA_EBUSY (another process is at it) end the work. */
enum ica_status ica_folders_fill(const struct ica_folders *folders, const struct ica_result *result,
                                 const char *const files[], struct ica_error *err) ICA_MUST_CHECK;

/* Put the `n` files directly into the folder, likewise. */
enum ica_status ica_folder_fill(const struct ica_folders *folders, const char *const files[],
                                size_t n, struct ica_error *err) ICA_MUST_CHECK;

/* The name of the folder for group `c` of the result. */
#define ICA_FOLDER_NAME_SIZE 160
void ica_folder_name(const struct ica_result *result, size_t c, char name[ICA_FOLDER_NAME_SIZE]);

#endif
