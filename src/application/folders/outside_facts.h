/* SPDX-License-Identifier: Apache-2.0 */
/* Facts about a photo from outside its file: its name and its sidecars. `cluster`
 * and collections both use this. Unreadable files are ignored. */
#ifndef ICA_APPLICATION_FOLDERS_OUTSIDE_FACTS_H
#define ICA_APPLICATION_FOLDERS_OUTSIDE_FACTS_H

#include <stddef.h>
#include <stdint.h>

#include "ports/image_folder.h"
#include "ports/sidecar.h"

/* ---- Finding the files ----
 * Finds the files beside a photo that hold facts about it: XMP sidecars, Takeout's JSON, and a
 * camcorder's THM and MOI files. Takeout's JSON may also be in another part of the export. */

/* Those files of a listing, from which it borrows, and of the parts beside its folder. Starts all
 * zero. */
struct ica_fact_files {
    struct ica_fact_file *items; /* owned */
    size_t n;
    bool has_json;
    char *root;                          /* owned: the folder's path, with a final slash */
    struct ica_folder_files other_parts; /* owned */
};

/* The sidecars of one photo; NULL where there is none. */
struct ica_photo_files {
    const struct ica_folder_file *json;
    const struct ica_folder_file *xmp[2];    /* IMG.xmp, then IMG.JPG.xmp, which takes precedence */
    const struct ica_folder_file *camcorder; /* a video's THM or MOI file */
    size_t title_bytes;                      /* for ica_takeout_title_fits() */
    bool is_among_private; /* it counts as private unless its JSON file says otherwise */
    /* The JSON file may be of another user's export, so it only tells if the photo is private. */
    bool is_json_foreign;
};

/* `files` is the listing of `folder`. `takeout`, unless it is NULL, reads some JSON files to find
 * the folders of private photos. ICA_ENOMEM. To be cleared whatever is returned. */
enum ica_status ica_fact_files_index(struct ica_fact_files *index, struct ica_image_folder *folder,
                                     const struct ica_folder_files *files,
                                     ica_takeout_read *takeout,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* `relative` is a path in the listed folder. The result borrows from the index. */
struct ica_photo_files ica_fact_files_of(const struct ica_fact_files *index, const char *relative);

void ica_fact_files_clear(struct ica_fact_files *index);

/* ---- Reading them ---- */

/* Either may be NULL: such files are not read. */
struct ica_fact_readers {
    const struct ica_sidecar *sidecar;
    ica_takeout_read *takeout;
};

/* Add to the facts and the notes (owned, NULL for none) of the photo at `path` what its name and
 * its `files` in `folder` say. XMP overrides; the others fill gaps. */
void ica_outside_facts_read(const struct ica_fact_readers *readers, struct ica_image_folder *folder,
                            const char *path, const struct ica_photo_files *files,
                            struct ica_image_info *info, char **notes);

/* Override the metadata and notes with those of an XMP sidecar; a date in UTC becomes local
 * time. */
void ica_outside_facts_take_xmp(const struct ica_sidecar *sidecar, const struct ica_buffer *content,
                                struct ica_image_info *info, char **notes);

/* A number that changes with the date in the name, with the files, and with `more` (any text);
 * 0 if there are none of these. */
int64_t ica_outside_facts_stamp(const char *path, const struct ica_photo_files *files,
                                const char *more);

#endif
