/* SPDX-License-Identifier: Apache-2.0 */
/* The engine: the ports that the use cases share. */
#ifndef ICA_APPLICATION_ENGINE_H
#define ICA_APPLICATION_ENGINE_H

#include "application/describing/second_embeddings.h"
#include "application/models/model_set.h"
#include "ports/analyser.h"
#include "ports/clock.h"
#include "ports/codec.h"
#include "ports/concept_store.h"
#include "ports/decoder.h"
#include "ports/describer.h"
#include "ports/description_cache.h"
#include "ports/embedder.h"
#include "ports/executor.h"
#include "ports/feature_cache.h"
#include "ports/sidecar.h"
#include "ports/vector_cache.h"
#include "ports/video_reader.h"
#include "ports/vocabulary.h"

#define ICA_MAX_DESCRIBERS 2

struct ica_phrase_vectors;
struct ica_taxonomy;

/* All are borrowed and thread-safe. */
struct ica_engine {
    struct ica_decoder *decoder;
    const struct ica_video_reader *videos; /* NULL: none */
    const struct ica_sidecar *sidecar;     /* NULL: sidecars turn no photos */
    struct ica_embedder *embedder;         /* the default model */
    struct ica_model_set *models;          /* models that a run may choose; NULL: none */
    struct ica_executor *executor;
    struct ica_clock *clock;
    const struct ica_encoder *encoder;
    struct ica_describer *describers[ICA_MAX_DESCRIBERS]; /* any may be NULL */
    const struct ica_taxonomy *taxonomy;                  /* for tags; NULL: images get none */
    /* What models with a text encoder compare images with: the user's phrases if there are any,
     * else the default model's classes. NULL: there are none, or no such model. */
    struct ica_phrase_vectors *phrases;
    struct ica_phrase_vectors *class_names;
    /* Classifies images for models without classes; NULL: they are described by their colours. */
    struct ica_embedder *classifier;
    struct ica_description_cache *descriptions; /* the describers', for metrics; or NULL */
    struct ica_concept_store *own_concepts;   /* the user's few-shot concepts; NULL: unsupported */
    struct ica_feature_cache *features;       /* NULL: no caching */
    struct ica_vocabulary_source *vocabulary; /* NULL: none */
    struct ica_vector_cache *text_vectors;    /* precomputed; NULL: none */
    struct ica_feature_cache *name_cache;     /* `features`, even where images are not cached */
    /* In a second pass, the first one's model: its cached facts spare decoding. Else NULL. */
    const struct ica_model *first_model;
    struct ica_second_embedder *siglip;    /* NULL: it is not installed */
    struct ica_analyser *const *analysers; /* NULL-terminated; NULL: none */
    bool is_server;                        /* its collections catch up in the background */
    bool may_time_out;     /* a client waits for the run without hearing of its progress */
    bool has_siglip_stage; /* monitors get the stages of SigLIP, which the APIs do not have */
};

static inline bool ica_engine_reads_videos(const struct ica_engine *engine)
{
    return engine->videos && engine->videos->is_installed();
}

/* The engine's analyser of that name, whether or not its models are installed; else NULL. */
struct ica_analyser *ica_engine_analyser(const struct ica_engine *engine, const char *name);

/* Whether SigLIP is installed, with the weights that the vocabulary was made for. */
bool ica_engine_has_siglip(const struct ica_engine *engine);

#endif
