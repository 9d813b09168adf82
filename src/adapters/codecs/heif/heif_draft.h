/* SPDX-License-Identifier: Apache-2.0 */
/* Drafts of tiles, for a picture that is about to be shrunk a lot: HEVC without its loop filters,
 * and RGB at the resolution of the chroma planes. Only for 8-bit 4:2:0, which phones write. */
#ifndef ICA_ADAPTERS_CODECS_HEIF_HEIF_DRAFT_H
#define ICA_ADAPTERS_CODECS_HEIF_HEIF_DRAFT_H

#include <libheif/heif.h>

#include "domain/image/pixels.h"

/* libheif's own plugin for libde265 has no setting for the filters. */
#define ICA_HEIF_DRAFT_DECODER "unfiltered"
extern const struct heif_decoder_plugin ica_heif_draft_plugin;

/* Write a YCbCr tile at half its size into `width` columns of the RGB `strip`, from `left` on.
 * False if it is too small for that, or has an unusual format. */
bool ica_heif_paste_draft(const struct heif_image *tile, size_t width, struct ica_pixels *strip,
                          size_t left);

#endif
