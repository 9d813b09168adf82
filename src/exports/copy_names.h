/* SPDX-License-Identifier: Apache-2.0 */
/* The names that a photo and its related files get in a folder of an export. */
#ifndef ICA_EXPORTS_COPY_NAMES_H
#define ICA_EXPORTS_COPY_NAMES_H

#include "base/error.h"
#include "domain/file_names/file_names.h"
#include "exports/companions.h"

/* All zero is an empty folder that is not on disk, as in an archive. */
struct ica_copy_folder {
    int fd;
    bool link;
    struct ica_taken_names names;
    size_t n_numbered; /* unless 0, names begin with `position`, which counts up to this */
    size_t position;
    bool keeps_names;  /* they are not made portable */
    bool never_reuses; /* even a copy that is there already does not stand for its original */
};

/* The target names of a photo and its related files. */
struct ica_copy_names {
    char names[1 + ICA_MAX_COMPANIONS][ICA_NAME_SIZE];
    /* already written by an earlier run, or with another photo */
    bool is_there[1 + ICA_MAX_COMPANIONS];
    size_t n_of_before; /* files written by an earlier run */
};

/* Note the names that are in the open folder. Fails like the file system, or with ICA_ENOMEM. */
enum ica_status ica_copy_folder_read(struct ica_copy_folder *folder,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Find names for a set: its own where they are free, or all with the same number behind the stem,
 * "IMG_1 (2).JPG" and "IMG_1 (2).xmp". Files that an earlier run has put there keep their names.
 * What the set borrows must outlive the folder. ICA_ENOMEM. */
enum ica_status ica_copy_folder_name(struct ica_copy_folder *folder,
                                     const struct ica_photo_set *set, struct ica_copy_names *out,
                                     struct ica_error *err) ICA_MUST_CHECK;

#endif
