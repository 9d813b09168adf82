/* SPDX-License-Identifier: Apache-2.0 */
/* Codec for camera raw files: the embedded JPEG, or LibRaw's rendering. */
#ifndef ICA_ADAPTERS_CODECS_RAW_RAW_CODEC_H
#define ICA_ADAPTERS_CODECS_RAW_RAW_CODEC_H

#include "ports/codec.h"

/* Must be tried before the TIFF codec, because most raw files look like TIFF. */
extern const struct ica_codec ica_raw_codec;

#endif
