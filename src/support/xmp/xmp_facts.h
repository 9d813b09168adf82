/* SPDX-License-Identifier: Apache-2.0 */
/* Extracts a photo's metadata from an XMP packet. */
#ifndef ICA_SUPPORT_XMP_XMP_FACTS_H
#define ICA_SUPPORT_XMP_XMP_FACTS_H

#include <stddef.h>
#include <stdint.h>

#include "domain/image/image.h"

/* Fill in the date and other metadata missing from `info` and from the caller's `*notes`
 * (ica_notes_complete()). A packet that is damaged or larger than ICA_MAX_XMP_BYTES yields what
 * precedes the error, or nothing. */
void ica_xmp_read(const uint8_t *packet, size_t size, struct ica_image_info *info, char **notes);

#endif
