/* SPDX-License-Identifier: Apache-2.0 */
/* Published decoders have two branches: one for a caption's first step, which also computes the
 * cross-attention keys and values from the encoder's output, and one for later steps. The second
 * can do the first step too, so only the keys and values are needed from the first. */
#ifndef ICA_APPLICATION_MODELS_SPLIT_DECODER_H
#define ICA_APPLICATION_MODELS_SPLIT_DECODER_H

#include "application/models/model_tools.h"
#include "base/error.h"

/* Cut the captioner's text graph in the staging folder into decoder.onnx and decoder_memory.onnx
 * there, and put these into the package instead. The graph itself stays where it is. In all three
 * text graphs, 8-bit weights are stored so that the engine does not expand them. Fails like
 * ica_split_graph(). */
enum ica_status ica_split_decoder(const struct ica_model_tools *tools, struct ica_staging *staging,
                                  const struct ica_caption_decoder *shape,
                                  struct ica_model_package *package,
                                  struct ica_error *err) ICA_MUST_CHECK;

#endif
