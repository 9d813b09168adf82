/* SPDX-License-Identifier: Apache-2.0 */
/* What MP4 and QuickTime files on the disk say about themselves. Needs no FFmpeg. */
#ifndef ICA_SUPPORT_FILES_VIDEO_FACTS_H
#define ICA_SUPPORT_FILES_VIDEO_FACTS_H

#include "domain/image/live_photo.h"

/* ica_mp4_read() for a path. False if the file cannot be opened. */
bool ica_video_facts_read(const char *path, struct ica_mp4_facts *facts);

/* ica_live_photo_pairing() for two paths. */
enum ica_pairing ica_video_pairing(const char *video, const char *photo);

#endif
