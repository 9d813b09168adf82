/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the metadata of videos, and of the photos that they may belong to. */
#include "support/files/video_facts.h"

#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file_io.h"
#include "domain/image/format.h"
#include "domain/video/camcorder_date.h"

/* Phones put the metadata first, but some converters put it last. */
#define HEAD_BYTES      ((size_t)64 << 10)
#define MAX_PHOTO_BYTES ((size_t)32 << 20)

static bool read_at(void *context, uint64_t offset, void *out, size_t size)
{
    return pread(*(const int *)context, out, size, (off_t)offset) == (ssize_t)size;
}

static void read_mp4(int fd, struct ica_mp4_facts *facts)
{
    struct stat file;
    if (fstat(fd, &file) == 0) {
        ica_mp4_read(&(struct ica_mp4_file){(uint64_t)file.st_size, &fd, read_at}, facts);
    }
}

void ica_video_read_date(int fd, struct ica_image_info *info)
{
    struct ica_mp4_facts facts = {.info = *info};
    read_mp4(fd, &facts);
    *info = facts.info;
    uint8_t *head = malloc(ICA_CAMCORDER_HEAD_BYTES);
    ssize_t size = head ? pread(fd, head, ICA_CAMCORDER_HEAD_BYTES, 0) : 0;
    if (size > 0) {
        ica_camcorder_read_head(head, (size_t)size, info);
    }
    free(head);
}

bool ica_video_has_content(int fd)
{
    uint8_t head[ICA_VIDEO_SNIFF_BYTES];
    ssize_t size = pread(fd, head, sizeof head, 0);
    return size > 0 && ica_is_video_content(head, (size_t)size);
}

static enum ica_pairing pair_with_head(const struct ica_mp4_facts *video, const char *photo,
                                       size_t size)
{
    struct ica_buffer head = {.max_bytes = size};
    enum ica_pairing pairing = ica_file_read_head(photo, size, &head, NULL) || head.size == 0
                                   ? ICA_PAIRING_UNKNOWN
                                   : ica_live_photo_pairing(video, head.data, head.size);
    ica_buffer_clear(&head);
    return pairing;
}

enum ica_pairing ica_video_pairing(const char *video, const char *photo)
{
    struct ica_mp4_facts facts = {0};
    int fd = -1;
    uint64_t size;
    if (!ica_file_open(video, &fd, &size, NULL)) {
        read_mp4(fd, &facts);
    }
    ica_file_release(fd);
    if (ica_is_video_name(photo) || !ica_live_photo_is_possible(&facts)) {
        return ICA_PAIRING_REFUTED;
    }
    if (!*facts.identifier && !*facts.info.taken_at) {
        return ICA_PAIRING_UNKNOWN;
    }
    return pair_with_head(&facts, photo, HEAD_BYTES) == ICA_PAIRING_PROVEN
               ? ICA_PAIRING_PROVEN
               : pair_with_head(&facts, photo, MAX_PHOTO_BYTES);
}
