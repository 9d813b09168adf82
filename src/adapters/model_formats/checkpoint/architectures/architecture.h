/* SPDX-License-Identifier: Apache-2.0 */
/* What each supported architecture provides. The reference is the modeling file of the same name in
 * transformers; the defaults are those of its configuration class. */
#ifndef ICA_ADAPTERS_MODEL_FORMATS_CHECKPOINT_ARCHITECTURES_ARCHITECTURE_H
#define ICA_ADAPTERS_MODEL_FORMATS_CHECKPOINT_ARCHITECTURES_ARCHITECTURE_H

#include "adapters/model_formats/checkpoint/transformer.h"
#include "domain/model.h"

/* Build one graph, and describe its inputs and outputs in `model`, which has its preprocessing
 * already. Called once for each precision. */
typedef void ica_build_graph(struct ica_graph_builder *graph, struct ica_model *model);

ica_build_graph ica_dinov2_image;
ica_build_graph ica_siglip_image;
ica_build_graph ica_siglip_text;
ica_build_graph ica_smolvlm_image;
ica_build_graph ica_smolvlm_text;

/* The side of the images that SigLIP's vision encoder takes, which its position embeddings fix. */
int64_t ica_siglip_side(struct ica_checkpoint *checkpoint);

/* SigLIP's vision encoder up to its last norm, with weights below `prefix`. SmolVLM uses it too. */
struct ica_tokens ica_siglip_vision(struct ica_graph_builder *graph,
                                    const struct ica_transformer *config, const char *prefix,
                                    int64_t patch, bool merges_tokens);

#endif
