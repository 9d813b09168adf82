/* SPDX-License-Identifier: Apache-2.0 */
/* What an XMP packet tells of a photo. */
#ifndef ICA_SUPPORT_XMP_XMP_FACTS_H
#define ICA_SUPPORT_XMP_XMP_FACTS_H

#include <stddef.h>
#include <stdint.h>

#include "domain/image/image.h"

/* Add what `info` lacks of date and facts, and what the caller's `*notes` lack
 * (ica_notes_complete()). A packet that is damaged or larger than
 * ICA_MAX_XMP_BYTES tells what stands before the fault, or nothing. */
void ica_xmp_read(const uint8_t *packet, size_t size, struct ica_image_info *info, char **notes);

#endif
