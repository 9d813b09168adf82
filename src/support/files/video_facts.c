/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the metadata of videos, and of the photos that they may belong to. */
#include "support/files/video_facts.h"

#include <unistd.h>

#include "base/file_io.h"
#include "domain/image/format.h"

/* Phones put the metadata first, but some converters put it last. */
#define HEAD_BYTES      ((size_t)64 << 10)
#define MAX_PHOTO_BYTES ((size_t)32 << 20)

static bool read_at(void *context, uint64_t offset, void *out, size_t size)
{
    return pread(*(const int *)context, out, size, (off_t)offset) == (ssize_t)size;
}

bool ica_video_facts_read(const char *path, struct ica_mp4_facts *facts)
{
    int fd = -1;
    struct ica_mp4_file file = {.context = &fd, .read = read_at};
    bool is_open = !ica_file_open(path, &fd, &file.size, NULL);
    if (is_open) {
        ica_mp4_read(&file, facts);
    }
    if (fd >= 0) {
        (void)close(fd);
    }
    return is_open;
}

static enum ica_pairing pair_with_head(const struct ica_mp4_facts *video, const char *photo,
                                       size_t size)
{
    struct ica_buffer head;
    ica_buffer_init(&head, size);
    enum ica_pairing pairing = ica_file_read_head(photo, size, &head, NULL) || head.size == 0
                                   ? ICA_PAIRING_UNKNOWN
                                   : ica_live_photo_pairing(video, head.data, head.size);
    ica_buffer_clear(&head);
    return pairing;
}

enum ica_pairing ica_video_pairing(const char *video, const char *photo)
{
    struct ica_mp4_facts facts = {0};
    (void)ica_video_facts_read(video, &facts);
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
