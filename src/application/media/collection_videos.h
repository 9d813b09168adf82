/* SPDX-License-Identifier: Apache-2.0 */
/* The videos of a collection: whether they are included, and what a viewer shows of one. */
#ifndef ICA_APPLICATION_VIDEOS_COLLECTION_VIDEOS_H
#define ICA_APPLICATION_VIDEOS_COLLECTION_VIDEOS_H

#include "application/collections/collections.h"
#include "domain/description/words/language.h"

/* Include the videos or leave them out, from the next update on. ICA_EINVALID for a collection of
 * uploads, and fails like the store. */
enum ica_status ica_collection_videos_switch(struct ica_collections *collections, const char *id,
                                             bool is_on, struct ica_error *err) ICA_MUST_CHECK;

/* For an update: unmark the videos among `files` unless the collection includes them, and record
 * how many are skipped. */
void ica_collection_videos_select(struct ica_collections *collections,
                                  const struct ica_collection *collection,
                                  struct ica_folder_files *files);

/* How many videos the last update has skipped; 0 if that is unknown. */
size_t ica_collection_videos_skipped(struct ica_collections *collections, const char *id);

/* Append a JPEG of the video's frames, one below the other. Fails like
 * ica_original_files_frames(). */
enum ica_status ica_collection_video_frames(struct ica_collections *collections,
                                            const struct ica_collection *collection,
                                            const struct ica_collection_image *video,
                                            struct ica_buffer *out,
                                            struct ica_error *err) ICA_MUST_CHECK;

/* Fill the empty `out` with the video as an MP4 file without metadata (ports/video_reader.h). */
enum ica_status ica_collection_video_clip(struct ica_collections *collections,
                                          const struct ica_collection *collection,
                                          const struct ica_collection_image *video,
                                          const struct ica_monitor *monitor, struct ica_buffer *out,
                                          struct ica_error *err) ICA_MUST_CHECK;

/* The time of the frame that best matches `text`. The frames are embedded on demand, as only the
 * one video that is opened needs it. Also fails like ica_text_query_init(). */
enum ica_status ica_collection_video_moment(struct ica_collections *collections,
                                            const struct ica_collection *collection,
                                            const struct ica_collection_image *video,
                                            const char *text, enum ica_language language,
                                            int64_t *time_ms, struct ica_error *err) ICA_MUST_CHECK;

#endif
