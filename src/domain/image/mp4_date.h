/* SPDX-License-Identifier: Apache-2.0 */
/* The recording date, duration and identifier of an MP4, QuickTime or 3GP file. */
#ifndef ICA_DOMAIN_IMAGE_MP4_DATE_H
#define ICA_DOMAIN_IMAGE_MP4_DATE_H

#include <stddef.h>
#include <stdint.h>

#include "domain/image/image.h"

/* The metadata often follows gigabytes of video, so the file is read in small pieces. */
struct ica_mp4_file {
    uint64_t size;
    void *context;
    /* Only called for ranges within `size`. False on failure. */
    bool (*read)(void *context, uint64_t offset, void *out, size_t size);
};

struct ica_mp4_facts {
    /* Only its date is set: Apple's `creationdate`, or a DateTimeOriginal, as
     * ICA_DATE_TAKEN; else the movie header's creation time, in UTC, as ICA_DATE_DIGITIZED. */
    struct ica_image_info info;
    double duration_s;
    char identifier[64]; /* Apple's content identifier, which both files of a Live Photo have */
};

/* Add what the file says to `facts`. Any other or damaged file leaves them unchanged. The number of
 * reads is bounded. */
void ica_mp4_read(const struct ica_mp4_file *file, struct ica_mp4_facts *facts);

#endif
