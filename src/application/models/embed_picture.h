/* SPDX-License-Identifier: Apache-2.0 */
/* Embeds a decoded image: one square crop, or several for an elongated image. */
#ifndef ICA_APPLICATION_MODELS_EMBED_PICTURE_H
#define ICA_APPLICATION_MODELS_EMBED_PICTURE_H

#include "ports/embedder.h"

/* Fill `vector` with model.dim numbers and `probabilities` with one per class of the model, if it
 * has any, both averaged over the crops. `picture` is the `model` member of struct ica_decoded.
 * Fails like the embedder; ICA_EMODEL if a number is not finite. */
enum ica_status ica_embed_picture(struct ica_embedder *embedder, const struct ica_pixels *picture,
                                  float *vector, float *probabilities,
                                  struct ica_error *err) ICA_MUST_CHECK;

#endif
