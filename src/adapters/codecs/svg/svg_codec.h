/* SPDX-License-Identifier: Apache-2.0 */
/* Codec for SVG drawings, compressed ones too. */
#ifndef ICA_ADAPTERS_CODECS_SVG_SVG_CODEC_H
#define ICA_ADAPTERS_CODECS_SVG_SVG_CODEC_H

#include "ports/codec.h"

extern const struct ica_codec ica_svg_codec;

#endif
