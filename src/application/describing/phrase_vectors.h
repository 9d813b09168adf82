/* SPDX-License-Identifier: Apache-2.0 */
/* The vectors of a list of phrases, as the text tower of a model gives them: precomputed, or
 * computed once and kept in memory and in a cache. Thread-safe. */
#ifndef ICA_APPLICATION_DESCRIBING_PHRASE_VECTORS_H
#define ICA_APPLICATION_DESCRIBING_PHRASE_VECTORS_H

#include <stddef.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/description/words/phrases.h"
#include "ports/embedder.h"
#include "ports/feature_cache.h"
#include "ports/vector_cache.h"

#define ICA_DEFAULT_PROMPT                                                                         \
    "a photo of a {}" /* the prompt that CLIP was evaluated with (Radford 2021) */

struct ica_phrase_encoder {
    struct ica_text_embedder *text;
    struct ica_vector_cache *precomputed; /* may be NULL */
    struct ica_feature_cache *cache;      /* may be NULL */
    struct ica_work work;
    const char *stage; /* what the monitor receives */
};

/* Fill `rows` with one unit vector per phrase. Each is cached on its own, so an edit of the
 * list or a cancellation loses none. Fails like ica_phrase_vectors_get(). */
enum ica_status ica_phrases_embed(const struct ica_phrases *phrases,
                                  const struct ica_phrase_encoder *encoder, float rows[],
                                  struct ica_error *err) ICA_MUST_CHECK;

struct ica_phrase_vectors;

/* `phrases` is borrowed. Fails with ICA_ENOMEM. */
enum ica_status ica_phrase_vectors_open(struct ica_phrase_vectors **out,
                                        const struct ica_phrases *phrases,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Point `*out` to one unit vector of text->model.dim floats per phrase, valid until `vectors` is
 * closed. Fails with ICA_ECANCELLED, ICA_ENOMEM, or an error of the text embedder. */
enum ica_status ica_phrase_vectors_get(struct ica_phrase_vectors *vectors,
                                       const struct ica_phrase_encoder *encoder, const float **out,
                                       struct ica_error *err) ICA_MUST_CHECK;

const struct ica_phrases *ica_phrase_vectors_texts(const struct ica_phrase_vectors *vectors);

/* `vectors` may be NULL. */
void ica_phrase_vectors_close(struct ica_phrase_vectors *vectors);

#endif
