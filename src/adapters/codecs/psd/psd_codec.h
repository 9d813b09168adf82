/* SPDX-License-Identifier: Apache-2.0 */
/* Codec for Photoshop's files, PSD and PSB: the merged picture at their end. */
#ifndef ICA_ADAPTERS_CODECS_PSD_PSD_CODEC_H
#define ICA_ADAPTERS_CODECS_PSD_PSD_CODEC_H

#include "ports/codec.h"

extern const struct ica_codec ica_psd_codec;

#endif
