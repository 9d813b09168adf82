/* SPDX-License-Identifier: Apache-2.0 */
/* What an image file may hold besides the one 8-bit picture that is decoded and compared. */
#ifndef ICA_DOMAIN_IMAGE_UNSEEN_CONTENT_H
#define ICA_DOMAIN_IMAGE_UNSEEN_CONTENT_H

#include <stddef.h>
#include <stdint.h>

enum ica_unseen_content {
    ICA_UNSEEN_ALPHA = 1,
    /* Further pages, frames or views, a gain map, depth, more bits, or anything unknown. */
    ICA_UNSEEN_MORE = 2,
};

/* Bits of enum ica_unseen_content for a whole file. Accepts any bytes. */
unsigned ica_unseen_content(const uint8_t *bytes, size_t size);

#endif
