/* SPDX-License-Identifier: Apache-2.0 */
/* Codec for the raw photos of cameras: their own JPEG, or what LibRaw makes of them. */
#ifndef ICA_ADAPTERS_CODECS_RAW_RAW_CODEC_H
#define ICA_ADAPTERS_CODECS_RAW_RAW_CODEC_H

#include "ports/codec.h"

/* To be asked before the codec for TIFF, which most of these files look like. */
extern const struct ica_codec ica_raw_codec;

#endif
