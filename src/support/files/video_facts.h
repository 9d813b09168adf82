/* SPDX-License-Identifier: Apache-2.0 */
/* What videos on the disk say about themselves. Needs no FFmpeg. */
#ifndef ICA_SUPPORT_FILES_VIDEO_FACTS_H
#define ICA_SUPPORT_FILES_VIDEO_FACTS_H

#include "domain/image/live_photo.h"

/* Add the date of an open video to `info`: see mp4_date.h and camcorder_date.h. */
void ica_video_read_date(int fd, struct ica_image_info *info);

/* Whether the open file begins like a video. */
bool ica_video_has_content(int fd);

/* ica_live_photo_pairing() for two paths. */
enum ica_pairing ica_video_pairing(const char *video, const char *photo);

#endif
