/* SPDX-License-Identifier: Apache-2.0 */
/* Codec for JPEG XL. */
#ifndef ICA_ADAPTERS_CODECS_JXL_JXL_CODEC_H
#define ICA_ADAPTERS_CODECS_JXL_JXL_CODEC_H

#include "ports/codec.h"

extern const struct ica_codec ica_jxl_codec;

#endif
