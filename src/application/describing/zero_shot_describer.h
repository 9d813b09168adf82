/* SPDX-License-Identifier: Apache-2.0 */
/* The describer "zero-shot": classifies images with their model's own text encoder. By default it
 * scores the class names of the `concepts` describer and leaves the wording to it, so texts come in
 * all languages, include colours, and distinguish groups. With the user's phrases, it gives each
 * group the best match. */
#ifndef ICA_APPLICATION_DESCRIBING_ZERO_SHOT_DESCRIBER_H
#define ICA_APPLICATION_DESCRIBING_ZERO_SHOT_DESCRIBER_H

#include "application/models/model_set.h"
#include "domain/description/words/phrases.h"
#include "ports/describer.h"
#include "ports/vector_cache.h"
#include "ports/vocabulary.h"

/* All borrowed until the describer is destroyed. */
struct ica_zero_shot_config {
    struct ica_model_set *models;             /* provides the text encoders */
    struct ica_describer *concepts;           /* turns class scores into text */
    const struct ica_phrases *classes;        /* in the order in which `concepts` knows them */
    const struct ica_phrases *phrases;        /* the user's, instead of the classes; n = 0: none */
    struct ica_vocabulary_source *vocabulary; /* the one that `concepts` uses; may be NULL */
    struct ica_vector_cache *cache;           /* may be NULL */
};

/* Its describe() fails with ICA_EUNAVAILABLE for a model without text tower. ICA_ENOMEM. */
enum ica_status ica_zero_shot_describer_open(struct ica_describer **out,
                                             const struct ica_zero_shot_config *config,
                                             struct ica_error *err) ICA_MUST_CHECK;

#endif
