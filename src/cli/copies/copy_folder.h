/* SPDX-License-Identifier: Apache-2.0 */
/* A folder that photos are copied or linked into, and the names in it. */
#ifndef ICA_CLI_COPIES_COPY_FOLDER_H
#define ICA_CLI_COPIES_COPY_FOLDER_H

#include <stdbool.h>

#include "base/error.h"
#include "cli/copies/companions.h"
#include "domain/file_names/portable_name.h"
#include "domain/file_names/taken_names.h"

struct ica_copy_folder {
    int fd;
    bool link;
    struct ica_taken_names names;
};

/* What becomes of the files of a set. */
struct ica_copy_names {
    char names[1 + ICA_MAX_COMPANIONS][ICA_NAME_SIZE];
    bool is_there[1 + ICA_MAX_COMPANIONS]; /* put by an earlier run, or with another photo */
    size_t n_of_before;                    /* by an earlier run */
};

/* Open `name` below the open folder `parent`, made if need be, and learn what is in it. -1 in
 * `fd`, and errno says why, if it cannot be. To be closed in any case. */
enum ica_status ica_copy_folder_open(struct ica_copy_folder *folder, int parent, const char *name,
                                     bool link, struct ica_error *err) ICA_MUST_CHECK;

/* Find names for a set: its own where they are free, or all with the same number behind the stem,
 * "IMG_1 (2).JPG" and "IMG_1 (2).xmp". Files that an earlier run has put there keep their names.
 * What the set borrows must outlive the folder. ICA_ENOMEM. */
enum ica_status ica_copy_folder_name(struct ica_copy_folder *folder,
                                     const struct ica_photo_set *set, struct ica_copy_names *out,
                                     struct ica_error *err) ICA_MUST_CHECK;

void ica_copy_folder_close(struct ica_copy_folder *folder);

#endif
