/* SPDX-License-Identifier: Apache-2.0 */
/* A photo or video that is ready to be read: see application/media/media_file.h. */
#ifndef ICA_PORTS_MEDIA_H
#define ICA_PORTS_MEDIA_H

#include "base/buffer.h"
#include "domain/image/image.h"

/* A photo is in memory. A video may have any size, so it is only opened. */
struct ica_media_file {
    struct ica_buffer content; /* empty for a video */
    char *path;                /* owned; NULL unless the file is open */
    int fd;
    uint64_t file_bytes;
    struct ica_turn turn; /* from ica_media_turn() */
};

/* Empty, with room for a photo of up to `max_bytes`. */
static inline struct ica_media_file ica_media_empty(size_t max_bytes)
{
    struct ica_media_file media = {0};
    ica_buffer_init(&media.content, max_bytes);
    return media;
}

#endif
