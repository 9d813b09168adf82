/* SPDX-License-Identifier: Apache-2.0 */
#include "application/describing/other_model_scores.h"

#include <math.h>

#include "application/describing/phrase_vectors.h"
#include "application/models/embed_picture.h"
#include "base/top_k.h"
#include "domain/clustering/block_loop.h"
#include "domain/stages.h"
#include "domain/vectors/dot.h"
#include "domain/vectors/row_packs.h"

static const float *embedding_of(const struct ica_naming_input *input, size_t row)
{
    return input->features->embeddings + row * input->features->dim;
}

static struct ica_name_scores scores_of_classes(const struct ica_naming_input *input, size_t row,
                                                const float probabilities[], size_t n_classes)
{
    const bool is_blank = ica_features_is_blank(input->features, row);
    const struct ica_features image = {
        .n = 1, .n_classes = n_classes, .probabilities = probabilities, .is_blank = &is_blank};
    const struct ica_scoring scoring = {input->scored.tree, &image,
                                        .colours = &input->colours[row]};
    return ica_name_scores_of_classes(&scoring, 0);
}

static void replace_scores(struct ica_scored_rows *rows, const struct ica_name_scores *scores)
{
    *rows = (struct ica_scored_rows){
        .tree = rows->tree, .scores = scores, .captures = rows->captures, .images = rows->images};
}

/* ---- By the model's text encoder ----
 * Zero-shot classification (Radford et al., "Learning transferable visual models from natural
 * language supervision", 2021), into the default model's classes or the user's phrases. */

#define BLOCK_ROWS ((size_t)4 * ICA_PACK_ROWS)

struct comparison {
    const struct ica_naming_input *input;
    const float **texts; /* their unit embeddings */
    size_t n_texts;
    bool are_users;
    struct ica_name_scores *out;
};

static int largest_share_first(const void *left, const void *right)
{
    const struct ica_preferred_share *a = left;
    const struct ica_preferred_share *b = right;
    return a->share != b->share ? (a->share < b->share) - (a->share > b->share) : a->name - b->name;
}

static struct ica_name_scores scores_of_phrases(const float probabilities[], size_t n)
{
    struct ica_name_scores out = {.is_estimate = true};
    struct ica_top_k top = {out.preferred, 0, ICA_MAX_PREFERRED, sizeof *out.preferred,
                            largest_share_first};
    for (size_t i = 0; i < n; i++) {
        ica_top_k_offer(&top, &(struct ica_preferred_share){(uint16_t)i, probabilities[i]});
    }
    return out;
}

static void compare_block(void *context, size_t first, size_t n, struct ica_scratch *scratch)
{
    const struct comparison *self = context;
    size_t dim = self->input->features->dim;
    float **images = ica_scratch_matrix(scratch, n, dim);
    for (size_t i = 0; i < n && images; i++) {
        (void)ica_unit_length(embedding_of(self->input, first + i), dim, images[i]);
    }
    float *cosines = images ? ica_products((const float *const *)images, n, self->texts,
                                           self->n_texts, dim, scratch)
                            : NULL;
    for (size_t i = 0; i < n && cosines; i++) {
        float *values = cosines + i * self->n_texts;
        for (size_t k = 0; k < self->n_texts; k++) {
            values[k] *= (float)ICA_LOGIT_PER_COSINE; /* also CLIP's scale */
        }
        ica_probabilities_from_logits(values, self->n_texts);
        self->out[first + i] =
            self->are_users ? scores_of_phrases(values, self->n_texts)
                            : scores_of_classes(self->input, first + i, values, self->n_texts);
    }
}

enum ica_status ica_score_by_text_encoder(const struct ica_engine *engine,
                                          const struct ica_monitor *monitor,
                                          struct ica_naming_input *input,
                                          struct ica_scratch *scratch, struct ica_error *err)
{
    struct ica_phrase_vectors *vectors = engine->phrases ? engine->phrases : engine->class_names;
    const struct ica_phrases *phrases = ica_phrase_vectors_texts(vectors);
    struct ica_parallel *parallel = &engine->executor->parallel;
    const struct ica_phrase_encoder encoder = {
        ica_model_set_text(engine->models, &engine->embedder->model),
        engine->text_vectors,
        engine->name_cache,
        {parallel, monitor},
        ICA_STAGE_DESCRIBING};
    if (!encoder.text) {
        return ica_error_set(err, ICA_EUNAVAILABLE, "Model %s has no text encoder.",
                             engine->embedder->model.name);
    }
    struct comparison comparison = {
        .input = input,
        .texts = ica_scratch_array(scratch, phrases->n, sizeof *comparison.texts),
        .n_texts = phrases->n,
        .are_users = engine->phrases != NULL,
        .out = ica_scratch_array(scratch, input->features->n, sizeof *comparison.out),
    };
    const float *rows = NULL;
    enum ica_status status = scratch->failed
                                 ? ica_error_nomem(err, "the scores of names")
                                 : ica_phrase_vectors_get(vectors, &encoder, &rows, err);
    if (status) {
        return status;
    }
    for (size_t i = 0; i < phrases->n; i++) {
        comparison.texts[i] = rows + i * input->features->dim;
    }
    const struct ica_block_loop loop = {.n_rows = input->features->n,
                                        .block_rows = BLOCK_ROWS,
                                        .visit = compare_block,
                                        .context = &comparison};
    status = ica_block_loop_run(&loop, (struct ica_work){.parallel = parallel}, err);
    if (!status && engine->phrases) { /* without facts, so only a number is added to a phrase */
        input->scored = (struct ica_scored_rows){
            .tree = input->scored.tree,
            .scores = comparison.out,
            .preferred = {phrases->n, (const char *const *)phrases->texts, rows}};
    } else if (!status) {
        replace_scores(&input->scored, comparison.out);
    }
    return status;
}

/* ---- By another model's classes ---- */

struct classification {
    struct ica_embedder *classifier;
    struct ica_pictures *pictures;
    const struct ica_naming_input *input;
    float *vector; /* working memory */
    /* The representatives of the current cluster that could be read: */
    size_t rows[ICA_MAX_REPRESENTATIVES];
    float **probabilities;
    size_t n;
};

static enum ica_status classify(struct classification *self, size_t row, struct ica_error *err)
{
    struct ica_pixels pixels = {0};
    const struct ica_picture_size size = {.crop = self->classifier->model.crop};
    enum ica_status status = ica_pictures_get(self->pictures, row, &size, &pixels, err);
    status = status ? status
                    : ica_embed_picture(self->classifier, &pixels, self->vector,
                                        self->probabilities[self->n], err);
    ica_pixels_clear(&pixels);
    if (!status) {
        self->rows[self->n++] = row;
    }
    return ica_pictures_must_stop(status) || status == ICA_EMODEL ? status : ICA_OK;
}

/* A member takes the classes of the representative that it resembles most. */
static struct ica_name_scores score_member(const struct classification *self, size_t row)
{
    const struct ica_naming_input *input = self->input;
    size_t dim = input->features->dim;
    size_t nearest = 0;
    double highest = -HUGE_VAL;
    for (size_t i = 0; i < self->n; i++) {
        const float *other = embedding_of(input, self->rows[i]);
        double similarity =
            ica_dot(embedding_of(input, row), other, dim) / sqrt(ica_dot(other, other, dim));
        if (similarity > highest) {
            nearest = i;
            highest = similarity;
        }
    }
    return scores_of_classes(input, row, self->probabilities[nearest],
                             self->n > 0 ? self->classifier->model.n_classes : 0);
}

enum ica_status ica_score_by_classifier(struct ica_embedder *classifier,
                                        struct ica_pictures *pictures,
                                        const struct ica_monitor *monitor,
                                        struct ica_naming_input *input, struct ica_scratch *scratch,
                                        struct ica_error *err)
{
    const struct ica_clustering *clustering = input->clustering;
    struct classification self = {
        .classifier = classifier,
        .pictures = pictures,
        .input = input,
        .vector = ica_scratch_array(scratch, classifier->model.dim, sizeof *self.vector),
        .probabilities =
            ica_scratch_matrix(scratch, ICA_MAX_REPRESENTATIVES, classifier->model.n_classes),
    };
    struct ica_name_scores *scores = ica_scratch_array(scratch, input->features->n, sizeof *scores);
    enum ica_status status = scratch->failed ? ica_error_nomem(err, "the classes") : ICA_OK;
    for (size_t c = 0; c < clustering->n_clusters && !status; c++) {
        const struct ica_cluster *cluster = &clustering->clusters[c];
        if (!ica_monitor_step(monitor, ICA_STAGE_DESCRIBING, 0, clustering->n_clusters)) {
            return ica_error_set(err, ICA_ECANCELLED, "Captioning was cancelled.");
        }
        self.n = 0;
        for (size_t i = 0; i < cluster->n_representatives && !status; i++) {
            status = classify(&self, cluster->representatives[i], err);
        }
        for (size_t m = 0; m < cluster->n_members; m++) {
            scores[cluster->members[m]] = score_member(&self, cluster->members[m]);
        }
    }
    replace_scores(&input->scored, scores);
    return status;
}
