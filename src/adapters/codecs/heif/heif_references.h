/* SPDX-License-Identifier: Apache-2.0 */
/* Item references of HEIF files that older versions of libheif refuse. */
#ifndef ICA_ADAPTERS_CODECS_HEIF_HEIF_REFERENCES_H
#define ICA_ADAPTERS_CODECS_HEIF_HEIF_REFERENCES_H

#include <stddef.h>
#include <stdint.h>

/* A thumbnail or an auxiliary image (a gain map, a matte) may belong to several items at once.
 * Gives a copy of the file, of the same size, in which each belongs to one: the primary picture if
 * that is among them; one that belongs to several others belongs to none there. To be freed by the
 * caller. NULL if there is nothing to change, if the boxes cannot be followed, or if memory is
 * short. */
uint8_t *ica_heif_single_references(const uint8_t *bytes, size_t size);

#endif
