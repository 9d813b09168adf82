/* SPDX-License-Identifier: Apache-2.0 */
/* The embedder ports on an inference engine. Their embeddings are always finite, and they borrow
 * `engine` and what `config` points to (finite_network.h). */
#ifndef ICA_APPLICATION_MODELS_NETWORK_EMBEDDER_H
#define ICA_APPLICATION_MODELS_NETWORK_EMBEDDER_H

#include "ports/embedder.h"
#include "ports/inference.h"
#include "ports/tokenizer.h"

/* ---- Images (network_embedder.c) ----
 * An embedder of any model: its manifest says how pixels become the input of a network and which
 * outputs are the vector and the class logits. */

/* Open the graph that `config` names for `model` (copied), and embed one grey image, which checks
 * inputs and outputs against the manifest and warms up the engine.
 * Fails with ICA_ENOTFOUND, ICA_EINVALID (no such device), ICA_EMODEL (the message says what
 * differs), ICA_ENOMEM. */
enum ica_status ica_network_embedder_open(struct ica_embedder **out, struct ica_inference *engine,
                                          const struct ica_model *model,
                                          const struct ica_network_config *config,
                                          struct ica_error *err) ICA_MUST_CHECK;

/* ---- Texts (network_text_embedder.c) ----
 * A text embedder of any model with a text tower: a tokenizer, then a network. */

/* Open the graph that `config` names as the text tower of `model` (copied), and embed one word as a
 * test. Takes ownership of `tokenizer`, even on failure. Fails with
 * ICA_ENOTFOUND, ICA_EINVALID (the model has no text tower, or no such device), ICA_EMODEL,
 * ICA_ENOMEM. */
enum ica_status ica_network_text_embedder_open(struct ica_text_embedder **out,
                                               struct ica_inference *engine,
                                               struct ica_tokenizer *tokenizer,
                                               const struct ica_model *model,
                                               const struct ica_network_config *config,
                                               struct ica_error *err) ICA_MUST_CHECK;

#endif
