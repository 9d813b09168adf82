/* SPDX-License-Identifier: Apache-2.0 */
/* All codecs of this build. */
#ifndef ICA_PROGRAM_CODECS_CODECS_H
#define ICA_PROGRAM_CODECS_CODECS_H

#include <stddef.h>

#include "ports/codec.h"

/* In the order in which they are tried: the most common first. */
extern const struct ica_codec *const ica_codecs[];
extern const size_t ica_n_codecs;

/* Append the XMP packet of a file in any of their formats to the empty `packet`, if it has one. */
void ica_codecs_find_xmp(const uint8_t *bytes, size_t size, struct ica_buffer *packet);

#endif
