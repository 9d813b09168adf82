/* SPDX-License-Identifier: Apache-2.0 */
#include "application/describing/describers.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "application/describing/phrase_vectors.h"
#include "base/memory.h"
#include "base/scratch.h"
#include "domain/description/distinct_texts.h"
#include "domain/model.h"
#include "domain/stages.h"
#include "domain/vectors/dot.h"
#include "ports/describer.h"

/* What the words of a model with a text tower say about the images of clusters: probabilities of
 * phrases instead of classes (zero-shot classification; Radford et al., "Learning transferable
 * visual models from natural language supervision", 2021). */

/* Some images of each cluster, as a small set of their own. Starts all zero. */
struct word_evidence {
    struct ica_features features; /* with n_classes = number of phrases */
    struct ica_colour_shares *colours;
    struct ica_clustering clustering; /* the same clusters, of these images */
    struct ica_scratch memory;        /* has the arrays below */
    float *embeddings;
    float *probabilities;
    bool *is_blank;
    size_t *members;
};

#define ICA_WORD_EVIDENCE_IMAGES 16
/* CLIP's temperature as it was trained: at most 100, and there in the published models. */
#define SCALE 100.0

static size_t n_looked_at(const struct ica_cluster *cluster)
{
    return ica_size_min(cluster->n_members, ICA_WORD_EVIDENCE_IMAGES);
}

static enum ica_status reserve(struct word_evidence *evidence,
                               const struct ica_describe_request *request, size_t n_phrases,
                               struct ica_error *err)
{
    const struct ica_clustering *from = request->clustering;
    size_t dim = request->features->dim;
    size_t n = 0;
    for (size_t c = 0; c < from->n_clusters; c++) {
        n += n_looked_at(&from->clusters[c]);
    }
    struct ica_scratch *memory = &evidence->memory;
    evidence->embeddings = ica_scratch_array(memory, n, dim * sizeof *evidence->embeddings);
    evidence->probabilities =
        ica_scratch_array(memory, n, n_phrases * sizeof *evidence->probabilities);
    evidence->colours = ica_scratch_array(memory, n, sizeof *evidence->colours);
    evidence->is_blank = ica_scratch_array(memory, n, sizeof *evidence->is_blank);
    evidence->clustering = (struct ica_clustering){.n = n, .n_clusters = from->n_clusters};
    evidence->clustering.clusters =
        ica_scratch_array(memory, from->n_clusters, sizeof *from->clusters);
    evidence->members = ica_scratch_array(memory, n, sizeof *evidence->members);
    if (memory->failed) {
        return ica_error_nomem(err, "the words");
    }
    evidence->features = (struct ica_features){
        .n = n,
        .dim = dim,
        .embeddings = evidence->embeddings,
        .n_classes = n_phrases,
        .probabilities = evidence->probabilities,
        .is_blank = evidence->is_blank,
    };
    return ICA_OK;
}

/* One image's probabilities. An image whose vector is zero fits each phrase as well as another. */
static void compare(const float *vector, size_t dim, const float *phrases, size_t n_phrases,
                    float *unit, float *probabilities)
{
    bool has_direction = ica_unit_length(vector, dim, unit);
    for (size_t i = 0; i < n_phrases; i++) {
        double cosine = has_direction ? ica_dot(unit, phrases + i * dim, dim) : 0.0;
        probabilities[i] = (float)(SCALE * cosine);
    }
    ica_probabilities_from_logits(probabilities, n_phrases);
}

/* Look at up to ICA_WORD_EVIDENCE_IMAGES images of each cluster of `request`, evenly spread over
 * its members. `phrases` are n_phrases rows of length 1. ICA_ENOMEM. To be cleared whatever is
 * returned. */
static enum ica_status word_evidence_init(struct word_evidence *evidence,
                                          const struct ica_describe_request *request,
                                          const float *phrases, size_t n_phrases,
                                          struct ica_error *err)
{
    const struct ica_features *features = request->features;
    size_t dim = features->dim;
    size_t place = 0;
    float *unit = ica_array_new(dim, sizeof *unit);
    enum ica_status status =
        unit ? reserve(evidence, request, n_phrases, err) : ica_error_nomem(err, "the words");
    for (size_t c = 0; c < request->clustering->n_clusters && !status; c++) {
        const struct ica_cluster *from = &request->clustering->clusters[c];
        struct ica_cluster *to = &evidence->clustering.clusters[c];
        *to = (struct ica_cluster){.members = evidence->members + place,
                                   .n_members = n_looked_at(from)};
        for (size_t i = 0; i < to->n_members; i++, place++) {
            size_t row = from->members[i * from->n_members / to->n_members];
            memcpy(evidence->embeddings + place * dim, features->embeddings + row * dim,
                   dim * sizeof(float));
            evidence->colours[place] = request->colours[row];
            evidence->is_blank[place] = ica_features_is_blank(features, row);
            compare(features->embeddings + row * dim, dim, phrases, n_phrases, unit,
                    evidence->probabilities + place * n_phrases);
            to->members[i] = place;
        }
        to->medoid = to->members[0];
    }
    free(unit);
    return status;
}

struct zero_shot {
    struct ica_describer base;
    struct ica_zero_shot_config config;
    const struct ica_phrases *phrases; /* the user's, or the classes */
    struct ica_phrase_vectors *vectors;
};

/* ---- The user's phrases -----------------------------------------------------------------------
 */

/* Put `phrase` where its weight belongs; the weakest falls out. */
static void note_evidence(struct ica_description *out, const char *phrase, double weight)
{
    size_t place = out->n_evidence;
    while (place > 0 && out->evidence[place - 1].weight < weight) {
        place--;
    }
    if (place >= ICA_MAX_EVIDENCE) {
        return;
    }
    out->n_evidence += out->n_evidence < ICA_MAX_EVIDENCE;
    for (size_t i = out->n_evidence - 1; i > place; i--) {
        out->evidence[i] = out->evidence[i - 1];
    }
    (void)snprintf(out->evidence[place].concept, sizeof out->evidence[place].concept, "%s", phrase);
    out->evidence[place].weight = weight;
}

/* The phrase with the highest mean probability over the cluster's images. */
static void name_cluster(const struct word_evidence *evidence, const struct ica_phrases *phrases,
                         const struct ica_cluster *cluster, struct ica_description *out)
{
    for (size_t i = 0; i < phrases->n; i++) {
        double sum = 0.0;
        for (size_t m = 0; m < cluster->n_members; m++) {
            sum += (double)evidence->probabilities[cluster->members[m] * phrases->n + i];
        }
        note_evidence(out, phrases->texts[i], sum / (double)cluster->n_members);
    }
    (void)snprintf(out->text, sizeof out->text, "%s", out->evidence[0].concept);
    out->score = out->evidence[0].weight;
}

static enum ica_status name_clusters(const struct word_evidence *evidence,
                                     const struct ica_phrases *phrases,
                                     const struct ica_monitor *monitor, struct ica_description *out,
                                     struct ica_error *err)
{
    size_t n = evidence->clustering.n_clusters;
    for (size_t c = 0; c < n; c++) {
        name_cluster(evidence, phrases, &evidence->clustering.clusters[c], &out[c]);
        if (!ica_monitor_step(monitor, ICA_STAGE_DESCRIBING, c + 1, n)) {
            return ica_error_set(err, ICA_ECANCELLED, "Captioning was cancelled.");
        }
    }
    return ica_texts_number(out, n, err);
}

/* ---- Either -----------------------------------------------------------------------------------
 */

static enum ica_status name_concepts(struct zero_shot *describer,
                                     const struct word_evidence *evidence,
                                     const struct ica_describe_request *request,
                                     const struct ica_monitor *monitor, struct ica_description *out,
                                     struct ica_error *err)
{
    struct ica_describe_request of_evidence = *request;
    of_evidence.features = &evidence->features;
    of_evidence.colours = evidence->colours;
    of_evidence.scored = (struct ica_scored_rows){0};
    of_evidence.clustering = &evidence->clustering;
    return ica_describer_describe(describer->config.concepts, &of_evidence, monitor, out, err);
}

/* Whether `concepts` can compare the model's embeddings with the whole vocabulary by itself. */
static bool has_vocabulary(const struct zero_shot *describer, const struct ica_model *model)
{
    const struct ica_vocabulary *vocabulary = NULL;
    return describer->phrases == describer->config.classes && describer->config.vocabulary &&
           ica_vocabulary_get(describer->config.vocabulary, &vocabulary, NULL) == ICA_OK &&
           ica_vocabulary_fits(vocabulary, model);
}

static enum ica_status describe(struct ica_describer *self,
                                const struct ica_describe_request *request,
                                const struct ica_monitor *monitor, struct ica_description *out,
                                struct ica_error *err)
{
    struct zero_shot *describer = (struct zero_shot *)self;
    struct word_evidence evidence = {0};
    const float *vectors = NULL;
    struct ica_text_embedder *text = ica_model_set_text(describer->config.models, request->model);
    if (!text) {
        return ica_error_set(err, ICA_EUNAVAILABLE, "Model %s has no text encoder.",
                             request->model->name);
    }
    if (has_vocabulary(describer, request->model)) {
        return ica_describer_describe(describer->config.concepts, request, monitor, out, err);
    }
    const struct ica_zero_shot_config *config = &describer->config;
    const struct ica_phrase_encoder encoder = {
        text, config->precomputed, config->cache, {config->parallel, monitor}, ICA_STAGE_PHRASES};
    enum ica_status status = ica_phrase_vectors_get(describer->vectors, &encoder, &vectors, err);
    if (!status) {
        status = word_evidence_init(&evidence, request, vectors, describer->phrases->n, err);
    }
    if (!status) {
        status = describer->phrases == describer->config.phrases
                     ? name_clusters(&evidence, describer->phrases, monitor, out, err)
                     : name_concepts(describer, &evidence, request, monitor, out, err);
    }
    ica_scratch_clear(&evidence.memory);
    return status;
}

static void destroy(struct ica_describer *self)
{
    struct zero_shot *describer = (struct zero_shot *)self;
    ica_phrase_vectors_close(describer->vectors);
    free(describer);
}

static const struct ica_describer_ops ops = {
    .name = ICA_ZERO_SHOT_DESCRIBER,
    .reads_words = true,
    .describe = describe,
    .destroy = destroy,
};

enum ica_status ica_zero_shot_describer_open(struct ica_describer **out,
                                             const struct ica_zero_shot_config *config,
                                             struct ica_error *err)
{
    struct zero_shot *describer = calloc(1, sizeof *describer);
    *out = NULL;
    if (!describer) {
        return ica_error_nomem(err, "the describer");
    }
    describer->base.ops = &ops;
    describer->config = *config;
    describer->phrases = config->phrases->n > 0 ? config->phrases : config->classes;
    enum ica_status status = ica_phrase_vectors_open(&describer->vectors, describer->phrases, err);
    if (status) {
        free(describer);
        return status;
    }
    *out = &describer->base;
    return ICA_OK;
}
