/* SPDX-License-Identifier: Apache-2.0 */
/* Codec for PNG (libspng): every colour type and depth; only the default image of an APNG. */
#ifndef ICA_ADAPTERS_CODECS_PNG_PNG_CODEC_H
#define ICA_ADAPTERS_CODECS_PNG_PNG_CODEC_H

#include "ports/codec.h"

extern const struct ica_codec ica_png_codec;

#endif
