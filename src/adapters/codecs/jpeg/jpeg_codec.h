/* SPDX-License-Identifier: Apache-2.0 */
/* Reads and writes JPEG. */
#ifndef ICA_ADAPTERS_CODECS_JPEG_JPEG_CODEC_H
#define ICA_ADAPTERS_CODECS_JPEG_JPEG_CODEC_H

#include "ports/codec.h"

/* ---- Decoding (jpeg_codec.c) ---- */

/* Codec for JPEG (libjpeg-turbo): every colour space, baseline and progressive. */

extern const struct ica_codec ica_jpeg_codec;

/* ---- Encoding (jpeg_encoder.c) ---- */

/* The encoder port for JPEG, on libjpeg-turbo. */

extern const struct ica_encoder ica_jpeg_encoder;

#endif
