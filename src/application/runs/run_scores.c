/* SPDX-License-Identifier: Apache-2.0 */
/* Computes the zero-shot scores of a run's images, and chooses which images SigLIP embeds to
 * improve them, within the budget of the `effort` option. */
#include "application/runs/run_scores.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "domain/clustering/canonical_order.h"
#include "domain/clustering/index_sort.h"
#include "domain/stages.h"

#define BATCH 16 /* images between two calls of the monitor */

struct batch {
    struct ica_run_scores *scores;
    const size_t *rows;
    struct ica_error failures[BATCH];
};

static enum ica_status detect_capabilities(struct ica_run_scores *self, enum ica_effort effort,
                                           struct ica_error *err)
{
    const struct ica_engine *engine = self->engine;
    const struct ica_vocabulary *vocabulary = NULL;
    enum ica_status status = ica_vocabulary_get(engine->vocabulary, &vocabulary, err);
    if (status) {
        return status;
    }
    self->is_default_model = ica_weight_rows_fit(&vocabulary->projection, &engine->embedder->model);
    self->is_siglip_model = ica_vocabulary_fits(vocabulary, &engine->embedder->model);
    self->can_embed = effort != ICA_EFFORT_QUICK && self->pictures && !self->is_siglip_model &&
                      ica_engine_has_siglip(engine);
    bool can_score = self->is_default_model || self->is_siglip_model || self->can_embed;
    return can_score ? ica_vocabulary_get_name_tree(engine->vocabulary, &self->rows.tree, err)
                     : ICA_OK;
}

enum ica_status ica_run_scores_init(struct ica_run_scores *self, const struct ica_engine *engine,
                                    enum ica_effort effort, const struct ica_features *features,
                                    const struct ica_result *result, struct ica_pictures *pictures,
                                    const float *const stored[], const struct ica_monitor *monitor,
                                    struct ica_error *err)
{
    *self = (struct ica_run_scores){.engine = engine,
                                    .features = features,
                                    .pictures = pictures,
                                    .work = {&engine->executor->parallel, monitor},
                                    .is_stale = true};
    enum ica_status status = engine->vocabulary ? detect_capabilities(self, effort, err) : ICA_OK;
    size_t n = features->n;
    struct ica_capture *captures = ica_scratch_array(&self->scratch, n, sizeof *captures);
    self->scores = ica_scratch_array(&self->scratch, self->rows.tree ? n : 0, sizeof *self->scores);
    self->siglip = ica_scratch_array(&self->scratch, n, sizeof *self->siglip);
    self->computed = ica_scratch_array(&self->scratch, n, sizeof *self->computed);
    if (self->scratch.failed) {
        return ica_error_nomem(err, "the scores of names");
    }
    for (size_t row = 0; row < n; row++) {
        captures[row] = ica_capture_of(&result->images[row].info);
        if (self->is_siglip_model) {
            self->siglip[row] = features->embeddings + row * features->dim;
        } else if (stored && self->can_embed) {
            self->siglip[row] = stored[result->images[row].source];
        }
    }
    self->rows.captures = captures;
    return status;
}

static void embed_one(void *context, size_t i)
{
    struct batch *batch = context;
    struct ica_run_scores *self = batch->scores;
    size_t row = batch->rows[i];
    batch->failures[i].status =
        ica_second_embedder_embed(self->engine->siglip, self->features, self->pictures, row,
                                  &self->computed[row], &batch->failures[i]);
    self->siglip[row] = self->computed[row];
}

static enum ica_status embed_rows(struct ica_run_scores *self, const size_t rows[], size_t n,
                                  struct ica_error *err)
{
    for (size_t done = 0; done < n && self->can_embed; done += BATCH) {
        struct batch batch = {.scores = self, .rows = rows + done};
        if (!ica_monitor_step(self->work.monitor, ICA_STAGE_CLUSTERING, done, n)) {
            return ica_error_set(err, ICA_ECANCELLED, "The operation was cancelled.");
        }
        ica_parallel_run(self->work.parallel, ica_size_min(BATCH, n - done), embed_one, &batch);
        self->is_stale = true;
        for (size_t i = 0; i < BATCH && self->can_embed; i++) {
            self->failure = batch.failures[i];
            self->can_embed = !self->failure.status;
        }
    }
    return ica_pictures_must_stop(self->failure.status)
               ? ica_error_set(err, self->failure.status, "%s", self->failure.text)
               : ICA_OK;
}

enum ica_status ica_run_scores_embed_all(struct ica_run_scores *self, struct ica_error *err)
{
    size_t *rows = ica_array_new(self->features->n, sizeof *rows);
    size_t n = 0;
    if (!rows) {
        return ica_error_nomem(err, "the embeddings");
    }
    for (size_t row = 0; row < self->features->n; row++) {
        if (!self->siglip[row]) {
            rows[n++] = row;
        }
    }
    enum ica_status status = embed_rows(self, rows, n, err);
    free(rows);
    return status;
}

static int compare_priorities(const void *context, size_t a, size_t b)
{
    const double *priorities = context;
    return (priorities[a] > priorities[b]) - (priorities[a] < priorities[b]);
}

/* Groups are sampled in proportion to the root of their size, so small ones are checked too. Within
 * a group, members are taken evenly from its order by content. Lower priorities come first;
 * HUGE_VAL means never. */
static void assign_priorities(const int32_t labels[], const size_t order[], size_t n,
                              size_t per_group, size_t sizes[], size_t ranks[], double priorities[])
{
    const double golden_ratio = 0.6180339887498949;
    for (size_t row = 0; row < n; row++) {
        sizes[labels[row]]++;
    }
    for (size_t i = 0; i < n; i++) {
        size_t label = (size_t)labels[order[i]];
        double size = (double)sizes[label];
        double place = floor(size * fmod((double)ranks[label]++ * golden_ratio, 1));
        priorities[order[i]] = place < (double)per_group ? (place + 0.5) / sqrt(size) : HUGE_VAL;
    }
}

enum ica_status ica_run_scores_embed_spread(struct ica_run_scores *self, const int32_t labels[],
                                            size_t n_labels, size_t per_group,
                                            struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    size_t n = self->features->n;
    size_t *order = ica_scratch_array(&scratch, n, sizeof *order);
    size_t *sizes = ica_scratch_array(&scratch, n_labels, sizeof *sizes);
    size_t *ranks = ica_scratch_array(&scratch, n_labels, sizeof *ranks);
    double *priorities = ica_scratch_array(&scratch, n, sizeof *priorities);
    bool has_memory = !scratch.failed && !ica_canonical_order(self->features, order, err);
    if (has_memory) {
        assign_priorities(labels, order, n, per_group, sizes, ranks, priorities);
        has_memory = ica_index_sort(order, n, compare_priorities, priorities);
    }
    size_t n_embedded = ica_run_scores_count_seen(self);
    size_t n_chosen = 0;
    for (size_t i = 0; i < n && has_memory && n_embedded + n_chosen < ICA_SIGLIP_BUDGET; i++) {
        if (!self->siglip[order[i]] && isfinite(priorities[order[i]])) {
            order[n_chosen++] = order[i];
        }
    }
    enum ica_status status = has_memory ? embed_rows(self, order, n_chosen, err)
                                        : ica_error_nomem(err, "the embeddings");
    ica_scratch_clear(&scratch);
    return status;
}

size_t ica_run_scores_count_seen(const struct ica_run_scores *self)
{
    size_t n = 0;
    for (size_t row = 0; row < self->features->n; row++) {
        n += self->siglip[row] != NULL;
    }
    return n;
}

struct ica_scoring ica_run_scores_images(const struct ica_run_scores *self)
{
    const struct ica_name_tree *tree = self->rows.tree;
    return (struct ica_scoring){
        .tree = tree,
        .features = self->features,
        .projection = self->is_default_model ? &tree->vocabulary->projection : NULL,
        .siglip = self->siglip,
        .captures = self->rows.captures,
    };
}

enum ica_status ica_run_scores_update(struct ica_run_scores *self, struct ica_error *err)
{
    bool is_known = self->is_default_model || ica_run_scores_count_seen(self) > 0;
    if (!self->rows.tree || !is_known || !self->is_stale) {
        return ICA_OK;
    }
    const struct ica_scoring scoring = ica_run_scores_images(self);
    self->rows.scores = self->scores;
    self->is_stale = false;
    return ica_name_scores_compute(&scoring, self->work, self->scores, err);
}

enum ica_status ica_run_scores_best_features(struct ica_run_scores *self, struct ica_features *out,
                                             struct ica_error *err)
{
    size_t n = self->features->n;
    *out = *self->features;
    if (!self->is_default_model || ica_run_scores_count_seen(self) < n) {
        return ICA_OK;
    }
    const struct ica_model *model = ica_second_embedder_model(self->engine->siglip);
    float *embeddings = ica_scratch_array(&self->scratch, n, model->dim * sizeof *embeddings);
    if (!embeddings) {
        return ica_error_nomem(err, "the embeddings");
    }
    for (size_t row = 0; row < n; row++) {
        memcpy(embeddings + row * model->dim, self->siglip[row], model->dim * sizeof *embeddings);
    }
    *out = (struct ica_features){.n = n,
                                 .dim = model->dim,
                                 .embeddings = embeddings,
                                 .metric = model->metric,
                                 .is_image_text = true,
                                 .is_blank = self->features->is_blank,
                                 .for_duplicates = self->features};
    return ICA_OK;
}

void ica_run_scores_clear(struct ica_run_scores *self)
{
    for (size_t row = 0; self->computed && row < self->features->n; row++) {
        free(self->computed[row]);
    }
    ica_scratch_clear(&self->scratch);
    *self = (struct ica_run_scores){0};
}
