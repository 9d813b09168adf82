/* SPDX-License-Identifier: Apache-2.0 */
/* The videos that lie among the photos, each with the event that it belongs to. */
#ifndef ICA_EXPORTS_VIDEO_FILES_H
#define ICA_EXPORTS_VIDEO_FILES_H

#include "domain/events/video_events.h"
#include "exports/companions.h"
#include "ports/sidecar.h"
#include "support/files/walk.h"

/* The images of a collection that are not copied. Their videos are not copied either. */
struct ica_withheld_images {
    char **paths; /* images that are hidden or set aside */
    size_t n;
    struct ica_capture *hidden; /* capture times and places of the images in hidden groups */
    size_t n_hidden;
    const struct ica_path_patterns *excluded; /* related files below `folder`; may be NULL */
    const char *folder;
};

/* Starts all zero. */
struct ica_video_files {
    struct ica_video_file {
        const char *path; /* borrowed from the list of found files */
        size_t event;     /* a cluster, or ICA_NO_EVENT */
    } *items;             /* sorted by event, then by path */
    size_t n;
};

/* List the videos among `found`. ICA_ENOMEM. To be cleared whatever is returned. */
enum ica_status ica_video_files_find(struct ica_video_files *videos,
                                     const struct ica_found_list *found,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Call before matching: drop videos that belong to an image, such as a Live Photo's. */
void ica_video_files_drop_companions(struct ica_video_files *videos,
                                     const struct ica_companions *companions,
                                     const char *const images[], size_t n_images);

/* Read the videos' dates and assign them to events. The date is Takeout's, else the one in the
 * file, else that in its name, else its modification time. Locked and binned ones are dropped.
 * Fails with ICA_ECANCELLED, ICA_ENOMEM. */
enum ica_status ica_video_files_match(struct ica_video_files *videos,
                                      const struct ica_event_photos *photos,
                                      ica_takeout_read *takeout, const struct ica_monitor *monitor,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* The index of the first video of `event` or of a later one. */
size_t ica_video_files_first(const struct ica_video_files *videos, size_t event);

void ica_video_files_clear(struct ica_video_files *videos);

#endif
