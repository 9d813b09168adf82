/* SPDX-License-Identifier: Apache-2.0 */
/* Fuzz target: the metadata of a video, of its sidecar and of its photo. Nothing outside the file
 * is read, and a date is whole or absent. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "domain/image/live_photo.h"
#include "domain/image/local_time.h"
#include "domain/image/mp4_date.h"
#include "domain/video/camcorder_date.h"

struct bytes {
    const uint8_t *data;
    size_t size;
};

static bool read_bytes(void *context, uint64_t offset, void *out, size_t size)
{
    const struct bytes *file = context;
    if (offset > file->size || size > file->size - offset) {
        abort();
    }
    memcpy(out, file->data + offset, size);
    return true;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct bytes bytes = {data, size};
    struct ica_mp4_facts video = {0};
    int64_t clock_s;
    ica_mp4_read(&(struct ica_mp4_file){size, &bytes, read_bytes}, &video);
    ica_camcorder_read_sidecar(data, size, &video.info);
    uint8_t *head = malloc(size ? size : 1);
    if (head) {
        ica_camcorder_read_head(memcpy(head, data, size), size, &video.info);
    }
    free(head);
    if (ica_photo_clock_s(&video.info, &clock_s) != (video.info.facts.date_kind != ICA_DATE_NONE)) {
        abort();
    }
    if (ica_live_photo_pairing(&video, data, size) != ICA_PAIRING_REFUTED &&
        !ica_live_photo_is_possible(&video)) {
        abort();
    }
    return 0;
}
