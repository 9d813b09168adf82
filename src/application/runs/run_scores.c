/* SPDX-License-Identifier: Apache-2.0 */
/* Computes the zero-shot scores of a run's images, and chooses which images SigLIP embeds to
 * improve them, within the budget of the `effort` option. */
#include "application/runs/run_scores.h"

#include <math.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

#include "application/models/model_set.h"
#include "base/memory.h"
#include "domain/clustering/canonical_order.h"
#include "domain/clustering/index_sort.h"
#include "domain/stages.h"

#define POLL_MS        100                /* the longest time between two calls of the monitor */
#define DOUBTFUL_SHARE 0.15F              /* an image is doubtful if its best name has less */
#define DOUBTFUL_RATE  8                  /* how much more often such images are sampled */
#define GOLDEN_RATIO   0.6180339887498949 /* its multiples spread evenly, modulo 1 */

/* SigLIP's pass over some rows. Each is a task of its own, so no worker waits for another. */
struct pass {
    struct ica_run_scores *scores;
    struct pass_task *tasks;
    size_t n_queued;
    size_t n_kept; /* tasks whose embeddings the store has got */
    atomic_size_t n_computed;
    atomic_size_t n_cached;
    atomic_bool has_stopped; /* the thread that sets it writes the scores' `failure` */
    double first_s;          /* when the first embedding was computed, and so the model loaded */
};

struct pass_task {
    struct ica_task task;
    struct pass *pass;
    size_t row;
    atomic_bool is_done;
};

size_t ica_run_scores_budget(const struct ica_engine *engine, struct ica_grouping_options options)
{
    struct ica_describer_choice describer = {0};
    const struct ica_vocabulary *vocabulary = NULL;
    if (ica_engine_settle_options(engine, &options, &describer, NULL) ||
        options.effort == ICA_EFFORT_QUICK || !ica_engine_has_siglip(engine) ||
        ica_vocabulary_get(engine->vocabulary, &vocabulary, NULL) ||
        !ica_weight_rows_fit(&vocabulary->projection, &engine->embedder->model)) {
        return 0;
    }
    return ica_effort_budget(options.effort);
}

size_t ica_run_scores_shared_budget(const struct ica_engine *engine,
                                    struct ica_grouping_options options)
{
    struct ica_describer_choice describer = {0};
    size_t budget = ica_run_scores_budget(engine, options);
    if (budget == 0 || ica_engine_settle_options(engine, &options, &describer, NULL)) {
        return 0;
    }
    const struct ica_model *model = &engine->embedder->model;
    const struct ica_model *siglip = ica_second_embedder_model(engine->siglip);
    bool is_cascade = describer.kind == ICA_DESCRIBER_CASCADE;
    bool sees_all = options.clustering.strategy == ICA_STRATEGY_AUTO ||
                    ica_grouping_has_categories(&options) ||
                    (is_cascade && options.effort == ICA_EFFORT_BEST);
    /* Otherwise the two would unload each other at every image. */
    bool has_room = !engine->models || ica_model_set_holds_both(engine->models, model, siglip);
    return sees_all && has_room ? budget : 0;
}

/* The user's categories are made of everyday names alone. */
static enum ica_status get_name_tree(const struct ica_engine *engine,
                                     const struct ica_grouping_options *options, bool uses_siglip,
                                     const struct ica_name_tree **out, struct ica_error *err)
{
    bool is_specific = uses_siglip && !*options->into;
    return engine->vocabulary->ops->get_name_tree(engine->vocabulary, is_specific, out, err);
}

void ica_run_scores_read_ahead(const struct ica_engine *engine,
                               const struct ica_grouping_options *options)
{
    const struct ica_name_tree *tree = NULL;
    if (engine->vocabulary) {
        (void)get_name_tree(engine, options, true, &tree, NULL);
    }
}

static enum ica_status detect_capabilities(struct ica_run_scores *self,
                                           const struct ica_grouping_options *options,
                                           struct ica_error *err)
{
    const struct ica_engine *engine = self->engine;
    enum ica_effort effort = options->effort;
    const struct ica_vocabulary *vocabulary = NULL;
    enum ica_status status = ica_vocabulary_get(engine->vocabulary, &vocabulary, err);
    if (status) {
        return status;
    }
    self->is_default_model = ica_weight_rows_fit(&vocabulary->projection, &engine->embedder->model);
    self->is_siglip_model = ica_vocabulary_fits(vocabulary, &engine->embedder->model);
    self->budget = ica_effort_budget(effort);
    self->can_embed = effort != ICA_EFFORT_QUICK && self->pictures && !self->is_siglip_model &&
                      ica_engine_has_siglip(engine);
    bool uses_siglip = self->is_siglip_model || self->can_embed;
    return uses_siglip || self->is_default_model
               ? get_name_tree(engine, options, uses_siglip, &self->rows.tree, err)
               : ICA_OK;
}

enum ica_status ica_run_scores_init(struct ica_run_scores *self, const struct ica_engine *engine,
                                    const struct ica_grouping_options *options,
                                    const struct ica_run_features *images,
                                    const struct ica_result *result, struct ica_pictures *pictures,
                                    struct ica_siglip_store store,
                                    const struct ica_monitor *monitor, struct ica_error *err)
{
    const struct ica_features *features = &images->view;
    *self = (struct ica_run_scores){.engine = engine,
                                    .result = result,
                                    .colours = images->colours,
                                    .features = features,
                                    .pictures = pictures,
                                    .computed = images->siglip,
                                    .store = store,
                                    .rows.images = result->images,
                                    .work = {&engine->executor->parallel, monitor},
                                    .is_stale = true};
    enum ica_status status = engine->vocabulary ? detect_capabilities(self, options, err) : ICA_OK;
    size_t n = features->n;
    struct ica_capture *captures = ica_scratch_array(&self->scratch, n, sizeof *captures);
    self->scores = ica_scratch_array(&self->scratch, self->rows.tree ? n : 0, sizeof *self->scores);
    self->siglip = ica_scratch_array(&self->scratch, n, sizeof *self->siglip);
    if (self->scratch.failed) {
        return ica_error_nomem(err, "the scores of names");
    }
    for (size_t row = 0; row < n; row++) {
        captures[row] = ica_capture_of(&result->images[row].info);
        if (self->is_siglip_model) {
            self->siglip[row] = features->embeddings + row * features->dim;
        } else if (store.known && self->can_embed) {
            self->siglip[row] = store.known[result->images[row].source];
        }
    }
    self->rows.captures = captures;
    self->rows.siglip = self->siglip;
    return status;
}

/* An image that can no longer be read gets no embedding, which is not a failure. */
static enum ica_status embed_row(struct ica_run_scores *self, size_t row, bool *was_computed,
                                 struct ica_error *err)
{
    struct ica_second_embedder *siglip = self->engine->siglip;
    const struct ica_model *model = ica_second_embedder_model(siglip);
    if (self->computed[row]) {
        self->siglip[row] = self->computed[row];
        return ICA_OK;
    }
    const struct ica_cached_image image = {self->rows.images[row].sha256, self->pictures->is_exact,
                                           &self->rows.images[row].info, self->engine->features};
    float *embedding = ica_array_new(model->dim, sizeof *embedding);
    enum ica_status status = embedding ? ICA_OK : ica_error_nomem(err, "an embedding");
    if (!status && !ica_second_embedder_find(siglip, image, embedding)) {
        ica_text_preload_step(&self->text_preload, self->engine);
        struct ica_pixels pixels = {0};
        const struct ica_picture_size size = {.crop = model->crop, .is_for_siglip = true};
        status = ica_pictures_get(self->pictures, row, &size, &pixels, err);
        *was_computed = !status;
        status =
            status ? status : ica_second_embedder_embed(siglip, image, &pixels, embedding, err);
        ica_pixels_clear(&pixels);
    }
    if (status) {
        free(embedding);
    } else {
        self->siglip[row] = self->computed[row] = embedding;
    }
    return *was_computed || ica_pictures_must_stop(status) ? status : ICA_OK;
}

static void run_task(void *argument)
{
    struct pass_task *task = argument;
    struct pass *pass = task->pass;
    struct ica_error error = {0};
    bool was_computed = false;
    if (!atomic_load(&pass->has_stopped) &&
        embed_row(pass->scores, task->row, &was_computed, &error) &&
        !atomic_exchange(&pass->has_stopped, true)) {
        pass->scores->failure = error;
    }
    if (!was_computed) {
        atomic_fetch_add(&pass->n_cached, 1);
    } else if (atomic_fetch_add(&pass->n_computed, 1) == 0) {
        pass->first_s = ica_clock_now_s(pass->scores->engine->clock);
    }
    atomic_store(&task->is_done, true);
}

/* Give the store the embeddings of finished tasks, while there are at least `least` of them. */
static void keep_finished(struct pass *pass, size_t least)
{
    const struct ica_run_scores *self = pass->scores;
    while (self->store.keep) {
        const struct pass_task *tasks = pass->tasks + pass->n_kept;
        size_t most = ica_size_min(ICA_SIGLIP_BATCH, pass->n_queued - pass->n_kept);
        size_t files[ICA_SIGLIP_BATCH];
        float *embeddings[ICA_SIGLIP_BATCH];
        size_t n = 0;
        size_t n_new = 0;
        for (; n < most && atomic_load(&tasks[n].is_done); n++) {
            files[n_new] = self->rows.images[tasks[n].row].source;
            embeddings[n_new] = self->computed[tasks[n].row];
            n_new += embeddings[n_new] != NULL;
        }
        if (n < least) {
            return;
        }
        if (n_new > 0) {
            self->store.keep(self->store.context, files, embeddings, n_new);
        }
        pass->n_kept += n;
    }
}

/* Returns when the tasks are done or one has failed; false if the monitor cancels. */
static bool feed_workers(struct pass *pass, struct ica_task_queue *queue, size_t n)
{
    const struct ica_engine *engine = pass->scores->engine;
    const char *stage = engine->has_siglip_stage ? ICA_STAGE_SIGLIP : ICA_STAGE_CLUSTERING;
    for (bool is_done = false; !is_done && !atomic_load(&pass->has_stopped);) {
        /* Cached images are left out, or a resumed run would seem almost done. */
        if (!ica_monitor_step(pass->scores->work.monitor, stage, atomic_load(&pass->n_computed),
                              n - atomic_load(&pass->n_cached))) {
            atomic_store(&pass->has_stopped, true);
            return false;
        }
        if (pass->n_queued < n) {
            pass->n_queued += ica_executor_submit(engine->executor, queue,
                                                  &pass->tasks[pass->n_queued].task, POLL_MS);
        } else {
            is_done = ica_executor_wait(engine->executor, queue, POLL_MS);
        }
        keep_finished(pass, ICA_SIGLIP_BATCH);
    }
    return true;
}

enum ica_status ica_run_scores_embed(struct ica_run_scores *self, const size_t rows[], size_t n,
                                     struct ica_error *err)
{
    if (n == 0 || !self->can_embed) {
        return ICA_OK;
    }
    struct ica_executor *executor = self->engine->executor;
    struct ica_task_queue *queue = NULL;
    struct pass pass = {.scores = self,
                        .tasks = ica_scratch_array(&self->scratch, n, sizeof *pass.tasks)};
    if (!pass.tasks || ica_executor_queue_open(executor, n, &queue, err)) {
        return ica_error_nomem(err, "the embeddings");
    }
    for (size_t i = 0; i < n; i++) {
        pass.tasks[i] =
            (struct pass_task){.task = {.run = run_task, .argument = &pass.tasks[i], .cost = 1},
                               .pass = &pass,
                               .row = rows[i]};
    }
    bool is_cancelled = !feed_workers(&pass, queue, n);
    ica_executor_queue_close(executor, queue);
    if (pass.n_computed > executor->parallel.n_workers) {
        self->image_s = (ica_clock_now_s(self->engine->clock) - pass.first_s) /
                        (double)(pass.n_computed - executor->parallel.n_workers);
    }
    keep_finished(&pass, 1);
    self->is_stale = true;
    self->can_embed = !self->failure.status;
    if (is_cancelled) {
        return ica_error_set(err, ICA_ECANCELLED, "The operation was cancelled.");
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
    enum ica_status status = ica_run_scores_embed(self, rows, n, err);
    free(rows);
    return status;
}

/* Move the rows that SigLIP can still see to the front of `order`, and return their number. */
static size_t keep_available(const struct ica_run_scores *self, size_t order[])
{
    size_t n = 0;
    for (size_t i = 0; i < self->features->n; i++) {
        const struct ica_result_image *image = &self->rows.images[order[i]];
        order[n] = order[i];
        n += image->source < self->first_streamed || !ica_kept_pictures_left_out(self->kept, image);
    }
    return n;
}

/* Groups are sampled in proportion to the root of their size, so small ones are checked too. Within
 * a group, members are taken evenly from its order by content. Lower priorities come first;
 * HUGE_VAL means never. */
static void assign_priorities(const int32_t labels[], const size_t order[], size_t n,
                              size_t per_group, size_t sizes[], size_t ranks[], double priorities[])
{
    for (size_t i = 0; i < n; i++) {
        sizes[labels[order[i]]]++;
    }
    for (size_t i = 0; i < n; i++) {
        size_t label = (size_t)labels[order[i]];
        double size = (double)sizes[label];
        double place = floor(size * fmod((double)ranks[label]++ * GOLDEN_RATIO, 1));
        priorities[order[i]] = place < (double)per_group ? (place + 0.5) / sqrt(size) : HUGE_VAL;
    }
}

/* Embed the rows of `order` with the lowest finite priorities, within the budget. */
static enum ica_status embed_by_priority(struct ica_run_scores *self, size_t order[], size_t n,
                                         const double priorities[], struct ica_error *err)
{
    size_t n_embedded = ica_run_scores_count_seen(self);
    size_t n_chosen = 0;
    if (!ica_index_sort(order, n, ica_index_by_double, priorities)) {
        return ica_error_nomem(err, "the embeddings");
    }
    for (size_t i = 0; i < n && n_embedded + n_chosen < self->budget; i++) {
        if (!self->siglip[order[i]] && isfinite(priorities[order[i]])) {
            order[n_chosen++] = order[i];
        }
    }
    return ica_run_scores_embed(self, order, n_chosen, err);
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
        n = keep_available(self, order);
        assign_priorities(labels, order, n, per_group, sizes, ranks, priorities);
    }
    enum ica_status status = has_memory ? embed_by_priority(self, order, n, priorities, err)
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

struct ica_siglip_coverage ica_run_scores_coverage(const struct ica_run_scores *self)
{
    size_t n_seen = self->is_siglip_model ? 0 : ica_run_scores_count_seen(self);
    return (struct ica_siglip_coverage){
        .n_seen = n_seen, .rest_s = self->image_s * (double)(self->features->n - n_seen)};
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
        .colours = self->colours,
        .preferred = self->rows.preferred,
        .skips_specific_names = self->skips_specific_names,
    };
}

struct ica_name_scores *ica_run_scores_take_stale(struct ica_run_scores *self)
{
    bool is_known = self->is_default_model || ica_run_scores_count_seen(self) > 0;
    if (!self->rows.tree || !is_known || !self->is_stale) {
        return NULL;
    }
    self->rows.scores = self->scores;
    self->is_stale = false;
    return self->scores;
}

enum ica_status ica_run_scores_update(struct ica_run_scores *self, struct ica_error *err)
{
    struct ica_name_scores *stale = ica_run_scores_take_stale(self);
    if (!stale) {
        return ICA_OK;
    }
    const struct ica_scoring scoring = ica_run_scores_images(self);
    return ica_name_scores_compute(&scoring, NULL, self->work, stale, err);
}

enum ica_status ica_run_scores_embed_doubtful(struct ica_run_scores *self, struct ica_error *err)
{
    size_t n = self->features->n;
    if (!self->can_embed || n <= self->budget) {
        return ica_run_scores_embed_all(self, err);
    }
    if (ica_run_scores_count_seen(self) >= self->budget) {
        return ICA_OK;
    }
    size_t *order = ica_scratch_array(&self->scratch, n, sizeof *order);
    double *priorities = ica_scratch_array(&self->scratch, n, sizeof *priorities);
    if (self->scratch.failed || ica_canonical_order(self->features, order, err)) {
        return ica_error_nomem(err, "the embeddings");
    }
    enum ica_status status = ica_run_scores_update(self, err);
    n = keep_available(self, order);
    for (size_t i = 0; i < n; i++) {
        bool is_doubtful = ica_best_share(&self->scores[order[i]]) < DOUBTFUL_SHARE;
        /* Identical images are sampled together, or they would get different embeddings. */
        bool is_copy = i > 0 && ica_canonical_compare(self->features, order[i - 1], order[i]) == 0;
        priorities[order[i]] =
            is_copy ? priorities[order[i - 1]]
                    : fmod((double)i * GOLDEN_RATIO, 1) / (is_doubtful ? DOUBTFUL_RATE : 1);
    }
    return status ? status : embed_by_priority(self, order, n, priorities, err);
}

void ica_run_scores_clear(struct ica_run_scores *self)
{
    ica_scratch_clear(&self->scratch);
    ica_large_array_clear(&self->joined_rows);
    *self = (struct ica_run_scores){0};
}
