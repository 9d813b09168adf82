/* SPDX-License-Identifier: Apache-2.0 */
/* Facts about a photo from outside its file: its name, Takeout's JSON and XMP sidecars. `cluster`
 * and collections both use this. Unreadable files are ignored. */
#ifndef ICA_APPLICATION_FOLDERS_OUTSIDE_FACTS_H
#define ICA_APPLICATION_FOLDERS_OUTSIDE_FACTS_H

#include <stdint.h>

#include "application/folders/fact_files.h"
#include "ports/sidecar.h"
#include "ports/takeout.h"

/* Either may be NULL: such files are not read. */
struct ica_fact_readers {
    const struct ica_sidecar *sidecar;
    ica_takeout_read *takeout;
};

/* Add to the facts and the notes (owned, NULL for none) of the photo at `path` what its name and
 * its `files` in `folder` say. Name and JSON fill gaps; XMP overrides. */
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
