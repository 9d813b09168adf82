/* SPDX-License-Identifier: Apache-2.0 */
/* Name scores for a run whose model is neither the default one nor SigLIP, so that the vocabulary's
 * embeddings say nothing about its images. Both functions replace `input->scored`, which must have
 * its tree, with arrays of `scratch`. */
#ifndef ICA_APPLICATION_DESCRIBING_OTHER_MODEL_SCORES_H
#define ICA_APPLICATION_DESCRIBING_OTHER_MODEL_SCORES_H

#include "application/engine.h"
#include "domain/description/describe_groups.h"

/* By the text encoder of the engine's model. With `engine->phrases`, these become the user's names,
 * and the vocabulary proposes nothing. Fails with ICA_EUNAVAILABLE if the encoder is not installed,
 * or like ica_phrase_vectors_get(), and then changes nothing. */
enum ica_status ica_score_by_text_encoder(const struct ica_engine *engine,
                                          const struct ica_monitor *monitor,
                                          struct ica_naming_input *input,
                                          struct ica_scratch *scratch,
                                          struct ica_error *err) ICA_MUST_CHECK;

/* By another model's classes. It sees only each cluster's representatives, and skips those that
 * cannot be read. ICA_ECANCELLED, ICA_ENOMEM, ICA_EMODEL. */
enum ica_status ica_score_by_classifier(struct ica_embedder *classifier,
                                        struct ica_pictures *pictures,
                                        const struct ica_monitor *monitor,
                                        struct ica_naming_input *input, struct ica_scratch *scratch,
                                        struct ica_error *err) ICA_MUST_CHECK;

#endif
