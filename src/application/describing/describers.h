/* SPDX-License-Identifier: Apache-2.0 */
/* The describers that only combine other ports. */
#ifndef ICA_APPLICATION_DESCRIBING_DESCRIBERS_H
#define ICA_APPLICATION_DESCRIBING_DESCRIBERS_H

#include <stdbool.h>
#include <stddef.h>

#include "application/models/model_set.h"
#include "domain/description/words/phrases.h"
#include "ports/captioner.h"
#include "ports/describer.h"
#include "ports/feature_cache.h"
#include "ports/vector_cache.h"
#include "ports/vocabulary.h"

/* ---- Caption describer (caption_describer.c) ----
 * The describer "smolvlm": captions the most central images of each cluster, and writes the noun
 * phrase that the captions share. */

/* `captioner` is borrowed and must outlive the describer. Texts are English whatever language the
 * request wants, as captions are. ICA_ENOMEM. */
enum ica_status ica_caption_describer_open(struct ica_describer **out,
                                           struct ica_captioner *captioner,
                                           struct ica_error *err) ICA_MUST_CHECK;

/* ---- Zero-shot describer (zero_shot_describer.c) ----
 * The describer "zero-shot": classifies images with their model's own text encoder. By default it
 * scores the class names of the `concepts` describer and leaves the wording to it, so texts come in
 * all languages, include colours, and distinguish groups. With the user's phrases, it gives each
 * group the best match. */

/* All borrowed until the describer is destroyed. */
struct ica_zero_shot_config {
    struct ica_model_set *models;             /* provides the text encoders */
    struct ica_describer *concepts;           /* turns class scores into text */
    const struct ica_phrases *classes;        /* class names, ordered as in `concepts` */
    const struct ica_phrases *phrases;        /* the user's, instead of the classes; n = 0: none */
    struct ica_vocabulary_source *vocabulary; /* the one that `concepts` uses; may be NULL */
    struct ica_vector_cache *precomputed;     /* may be NULL */
    struct ica_feature_cache *cache;          /* may be NULL */
    struct ica_parallel *parallel;
};

/* Its describe() fails with ICA_EUNAVAILABLE for a model without text tower. ICA_ENOMEM. */
enum ica_status ica_zero_shot_describer_open(struct ica_describer **out,
                                             const struct ica_zero_shot_config *config,
                                             struct ica_error *err) ICA_MUST_CHECK;

/* ---- Cascade describer (cascade_describer.c) ----
 * The describer `cascade`: the same as `concepts`, after the run has embedded images with SigLIP
 * (runs/run_scores.h). Callers keep the files available, as for any describer that needs pixels. */

/* `concepts` is borrowed until the describer is destroyed. ICA_ENOMEM. */
enum ica_status ica_cascade_describer_open(struct ica_describer **out,
                                           struct ica_describer *concepts,
                                           struct ica_error *err) ICA_MUST_CHECK;

#endif
