/* SPDX-License-Identifier: Apache-2.0 */
/* Writes a gallery to send to the path of --gallery: one file, or a folder with clips that play if
 * the path ends in a slash. It holds no positions, paths, scores or hidden photos. */
#ifndef ICA_CLI_COLLECTIONS_PHOTO_GALLERY_H
#define ICA_CLI_COLLECTIONS_PHOTO_GALLERY_H

#include "cli/collections/collection_verbs.h"

/* Whether `collections show` writes such a gallery, rather than the report with each group's
 * details: for events, and into a folder. */
bool ica_photo_gallery_is_wanted(const struct ica_settings *settings,
                                 const struct ica_grouping *grouping);

struct ica_gallery_contents {
    const char *title;
    size_t grouping; /* index in the snapshot */
    bool with_aside;
    /* Chooses the images and their order, as for an album. NULL: all groups, each by date. */
    ica_regroup_outline *regroup;
    const void *context;
};

/* Call it if `*settings->gallery`, after ica_export_check(). It checks the path, shows progress,
 * and says which screenshots it leaves out. */
enum ica_status ica_photo_gallery_write(const struct ica_collection_command *command,
                                        const struct ica_gallery_contents *contents,
                                        struct ica_error *err) ICA_MUST_CHECK;

#endif
