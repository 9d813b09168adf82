/* SPDX-License-Identifier: Apache-2.0 */
/* Builds ONNX graphs for the checkpoints of DINOv2, SigLIP and SmolVLM. */
#ifndef ICA_ADAPTERS_MODEL_FORMATS_CHECKPOINT_CHECKPOINT_CONVERTER_H
#define ICA_ADAPTERS_MODEL_FORMATS_CHECKPOINT_CHECKPOINT_CONVERTER_H

#include "ports/checkpoint.h"

extern const struct ica_checkpoint_converter ica_onnx_checkpoint_converter;

#endif
