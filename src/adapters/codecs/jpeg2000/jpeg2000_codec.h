/* SPDX-License-Identifier: Apache-2.0 */
/* Codec for JPEG 2000 (OpenJPEG): JP2 and JPX files, bare codestreams. */
#ifndef ICA_ADAPTERS_CODECS_JPEG2000_JPEG2000_CODEC_H
#define ICA_ADAPTERS_CODECS_JPEG2000_JPEG2000_CODEC_H

#include "ports/codec.h"

extern const struct ica_codec ica_jpeg2000_codec;

#endif
