/* SPDX-License-Identifier: Apache-2.0 */
/* Codec for Netpbm, written here: PBM, PGM and PPM, plain and raw, up to 16 bits. */
#ifndef ICA_ADAPTERS_CODECS_PNM_PNM_CODEC_H
#define ICA_ADAPTERS_CODECS_PNM_PNM_CODEC_H

#include "ports/codec.h"

extern const struct ica_codec ica_pnm_codec;

#endif
