/* SPDX-License-Identifier: Apache-2.0 */
/* Takes in the files of a run, and hands them to the workers that decode and embed them. */
#include "application/runs/run.h"

#include <stdatomic.h>
#include <stdlib.h>

#include "application/models/model_set.h"
#include "application/runs/run_scores.h"
#include "application/runs/run_state.h"
#include "base/base64.h"
#include "base/memory.h"
#include "base/process_memory.h"
#include "base/text.h"
#include "domain/stages.h"

#define POLL_MS          100 /* how often a waiting run looks at its monitor */
#define FILES_PER_WORKER 2   /* how many files may wait, unless their bytes are counted */
/* What grouping needs beside the large arrays: docs/scale.md. */
#define BYTES_PER_IMAGE 7000

enum ica_status ica_run_open(struct ica_run **out, const struct ica_engine *engine,
                             const struct ica_run_options *options,
                             const struct ica_monitor *monitor, struct ica_error *err)
{
    *out = NULL;
    struct ica_run *run = calloc(1, sizeof *run);
    if (!run) {
        return ica_error_nomem(err, "a run");
    }
    run->context.engine = *engine;
    run->context.engine.features = options->has_uploads ? NULL : engine->features;
    run->context.options = *options;
    atomic_init(&run->context.thumbnails, (int)options->thumbnails);
    atomic_init(&run->context.feeds_siglip, options->feeds_siglip);
    run->shared_budget = run->first_streamed = SIZE_MAX;
    run->monitor = monitor;
    run->ids.are_lines = options->ids_are_lines;
    size_t max_cost = options->max_waiting_bytes
                          ? options->max_waiting_bytes
                          : FILES_PER_WORKER * engine->executor->parallel.n_workers;
    enum ica_status status = ica_executor_queue_open(engine->executor, max_cost, &run->lane, err);
    if (status) {
        free(run);
        return status;
    }
    run->started_s = ica_clock_now_s(engine->clock);
    *out = run;
    return ICA_OK;
}

enum ica_status ica_run_set_embedder(struct ica_run *run, struct ica_embedder *embedder,
                                     struct ica_error *err)
{
    if (embedder == run->context.engine.embedder) {
        return ICA_OK; /* workers may be reading it */
    }
    if (run->n_items > 0) {
        return ica_error_set(err, ICA_EINVALID,
                             "The model must be chosen before the first image is sent.");
    }
    run->context.engine.embedder = embedder;
    atomic_store(&run->context.feeds_siglip, false);
    ica_run_drop_pictures(run);
    return ICA_OK;
}

enum ica_status ica_run_reserve(struct ica_run *run, size_t n_images, struct ica_error *err)
{
    if (n_images > ICA_SMALL_RUN) {
        ica_memory_return();
        uint64_t needed = ica_memory_own() + (uint64_t)n_images * BYTES_PER_IMAGE;
        uint64_t limit = ica_memory_limit();
        if (needed > limit) {
            return ica_error_set(
                err, ICA_ENOMEM,
                "Grouping %zu images needs about %.0f MB of memory, and the limit is %.0f MB.",
                n_images, (double)needed / 1e6, (double)limit / 1e6);
        }
    }
    return ica_run_vectors_reserve(&run->vectors, n_images, &run->context.engine.embedder->model,
                                   err);
}

bool ica_run_judges_phrases(const struct ica_run *run, struct ica_grouping_options options)
{
    struct ica_describer_choice describer = {0};
    return !run->classes &&
           !ica_engine_settle_options(&run->context.engine, &options, &describer, NULL) &&
           ica_describer_needs_files(describer);
}

void ica_run_expect(struct ica_run *run, const struct ica_grouping_options *options,
                    size_t n_images)
{
    run->n_expected = n_images;
    atomic_store(&run->context.text_preload.is_wanted, ica_run_judges_phrases(run, *options));
    run->shared_budget = ica_run_scores_shared_budget(&run->context.engine, *options);
    atomic_store(&run->context.feeds_siglip, n_images <= run->shared_budget);
}

size_t ica_run_keep_pictures(struct ica_run *run, const struct ica_grouping_options *options)
{
    size_t budget =
        run->context.options.files ? ica_run_scores_budget(&run->context.engine, *options) : 0;
    budget = ica_size_min(budget, ICA_AMPLE_BUDGET);
    if (budget > 0 && !run->context.pictures) {
        run->context.pictures = ica_kept_pictures_new(budget);
    }
    run->keeps_pictures = budget > 0 && run->context.pictures;
    return budget;
}

void ica_run_begin_stream(struct ica_run *run)
{
    run->first_streamed = ica_size_min(run->first_streamed, run->n_items);
    run->keeps_pictures = run->context.pictures != NULL;
}

void ica_run_drop_pictures(struct ica_run *run)
{
    run->keeps_pictures = false;
}

static enum ica_status cancel(struct ica_run *run, struct ica_error *err)
{
    atomic_store(&run->context.cancelled, true);
    return ica_error_set(err, ICA_ECANCELLED, "The operation was cancelled.");
}

/* Tell the monitor how many files are embedded. SigLIP's stage leaves out the cached ones, which
 * would make a resumed run seem almost done. */
static bool report_embedding(struct ica_run *run)
{
    const struct ica_run_context *context = &run->context;
    size_t n_siglip = atomic_load(&context->n_siglip);
    size_t n_done = atomic_load(&context->n_done);
    if (context->engine.has_siglip_stage && n_siglip > 0 && atomic_load(&context->feeds_siglip)) {
        size_t n_left = (run->n_expected > run->n_items ? run->n_expected : run->n_items) - n_done;
        return ica_monitor_step(run->monitor, ICA_STAGE_SIGLIP, n_siglip, n_siglip + n_left);
    }
    return ica_monitor_step(run->monitor, ICA_STAGE_EMBEDDING, n_done, run->n_items);
}

/* A cache hit is for one file; its numbers are freed unless an item has them. */
static void forget_next(struct ica_run *run, bool frees)
{
    if (frees) {
        free(run->next_is.numbers);
        free(run->next_is.notes);
    }
    run->next_is = (struct ica_image_features){0};
    run->next_key.text[0] = 0;
}

/* Append an item for `name`; its bytes, if any, move out of `file`. */
static enum ica_status append(struct ica_run *run, const char *name, size_t name_size,
                              struct ica_media_file *file, struct ica_run_item **out,
                              struct ica_error *err)
{
    if (run->n_items >= run->context.options.max_images) {
        return ica_error_set(err, ICA_EINVALID, "Too many images: the limit is %zu.",
                             run->context.options.max_images);
    }
    if (!ica_array_reserve((void **)&run->items, &run->capacity, run->n_items + 1, ICA_MAX_IMAGES,
                           sizeof(struct ica_run_item *))) {
        return ica_error_nomem(err, "the list of images");
    }
    ica_run_vectors_take(&run->vectors, run->items, run->n_items);
    char *id = ica_image_ids_add(&run->ids, name, name_size);
    struct ica_run_item *item = id ? ica_run_item_new(&run->context, id, file) : NULL;
    if (!item) {
        free(id);
        return ica_error_nomem(err, "an image");
    }
    if (run->n_items == run->shared_budget) {
        atomic_store(&run->context.feeds_siglip, false);
    }
    if (run->n_items == ICA_SMALL_RUN && run->context.options.miniature_pixels) {
        ica_miniature_file_open(&run->context.miniatures);
    }
    item->miniature_file = run->n_items >= ICA_SMALL_RUN ? &run->context.miniatures : NULL;
    item->miniature_pixels =
        run->n_items < ICA_MAX_MINIATURES ? run->context.options.miniature_pixels : 0;
    item->keeps_picture = run->keeps_pictures && !atomic_load(&run->context.feeds_siglip);
    item->key = run->next_key;
    ica_cache_lookup_apply(item, &run->next_is);
    forget_next(run, false);
    run->items[run->n_items++] = item;
    *out = item;
    return ica_path_bytes(id, name, name_size, &item->image.path_bytes, err);
}

enum ica_status ica_run_load_model(struct ica_run *run, struct ica_error *err)
{
    const struct ica_engine *engine = &run->context.engine;
    if (run->has_loaded_model || run->context.options.skips_embedding || run->next_is.numbers ||
        !engine->models) {
        return ICA_OK;
    }
    double began_s = ica_clock_now_s(engine->clock);
    enum ica_status status = ica_model_set_load(engine->models, engine->embedder, err);
    run->has_loaded_model = !status;
    run->started_s += ica_clock_now_s(engine->clock) - began_s; /* timings exclude loading */
    return status;
}

static enum ica_status submit(struct ica_run *run, struct ica_run_item *item, struct ica_error *err)
{
    if (run->context.options.max_waiting_bytes) {
        item->task.cost = sizeof *item + item->file.content.capacity;
    }
    item->task.is_background = run->context.options.is_background;
    bool queued = false;
    while (!queued) {
        if (!report_embedding(run)) {
            return cancel(run, err);
        }
        queued = ica_executor_submit(run->context.engine.executor, run->lane, &item->task, POLL_MS);
    }
    return ICA_OK;
}

enum ica_status ica_run_add_media(struct ica_run *run, const char *name, size_t name_size,
                                  struct ica_media_file *media, struct ica_error *err)
{
    struct ica_run_item *item = NULL;
    enum ica_status status = append(run, name, name_size, media, &item, err);
    return status ? status : submit(run, item, err);
}

enum ica_status ica_run_add(struct ica_run *run, const char *name, size_t name_size,
                            struct ica_buffer *file, struct ica_error *err)
{
    struct ica_media_file media = {.content = *file};
    enum ica_status status = ica_run_add_media(run, name, name_size, &media, err);
    *file = media.content;
    return status;
}

/* Append an item that no worker needs to look at. */
static enum ica_status append_done(struct ica_run *run, const char *name, size_t name_size,
                                   struct ica_run_item **out, struct ica_error *err)
{
    enum ica_status status = append(run, name, name_size, &(struct ica_media_file){0}, out, err);
    if (!status) {
        atomic_fetch_add(&run->context.n_decoded, 1);
        atomic_fetch_add(&run->context.n_done, 1);
        atomic_store(&(*out)->is_done, true);
    }
    return status;
}

enum ica_status ica_run_add_cached(struct ica_run *run, const char *name, size_t name_size,
                                   const char *path, bool *known, struct ica_error *err)
{
    struct ica_run_item *item = NULL;
    *known = false;
    forget_next(run, true);
    if (!ica_cache_lookup(&run->context, path, &run->next_key, &run->next_is)) {
        return ICA_OK;
    }
    if (run->context.options.skips_embedding &&
        ica_blur_is_deferred(&run->next_is.info, &run->next_is.quality)) {
        forget_next(run, true); /* the scores are all that this run is for */
        return ICA_OK;
    }
    if (ica_wants_thumbnails(&run->context)) {
        return ICA_OK; /* the thumbnail still needs the file */
    }
    *known = true;
    enum ica_status status = append_done(run, name, name_size, &item, err);
    return status || report_embedding(run) ? status : cancel(run, err);
}

enum ica_status ica_run_add_known(struct ica_run *run, const char *name, size_t name_size,
                                  struct ica_image_features *features, struct ica_error *err)
{
    struct ica_run_item *item = NULL;
    forget_next(run, true);
    run->has_known_images = true;
    run->next_is = *features;
    features->numbers = NULL;
    features->notes = NULL;
    return append_done(run, name, name_size, &item, err);
}

enum ica_status ica_run_reject(struct ica_run *run, const char *name, size_t name_size,
                               const struct ica_error *reason, struct ica_error *err)
{
    struct ica_run_item *item = NULL;
    forget_next(run, true);
    enum ica_status status = append_done(run, name, name_size, &item, err);
    if (!status) {
        item->error = *reason;
    }
    return status;
}

void ica_run_limit_thumbnails(struct ica_run *run, enum ica_thumbnails thumbnails)
{
    atomic_store(&run->context.thumbnails, (int)thumbnails);
}

void ica_run_set_preview(struct ica_run *run, struct ica_run_preview preview)
{
    run->preview = preview;
}

void ica_run_set_fact_source(struct ica_run *run, struct ica_run_fact_source source)
{
    run->facts = source;
}

void ica_run_set_siglip_store(struct ica_run *run, struct ica_siglip_store store)
{
    run->siglip_store = store;
}

void ica_run_set_extras(struct ica_run *run, struct ica_run_extras extras)
{
    run->extras = extras;
}

void ica_run_set_classes(struct ica_run *run, const struct ica_learnt_classes *classes)
{
    run->classes = classes;
}

struct ica_run_counts ica_run_counts(const struct ica_run *run)
{
    return (struct ica_run_counts){
        .received = run->n_items,
        .decoded = atomic_load(&run->context.n_decoded),
        .embedded = atomic_load(&run->context.n_done),
        .bytes = atomic_load(&run->context.n_bytes),
    };
}

/* Wait until every queued file is embedded or failed. */
static enum ica_status wait_for_files(struct ica_run *run, struct ica_error *err)
{
    bool done = false;
    while (!done) {
        done = ica_executor_wait(run->context.engine.executor, run->lane, POLL_MS);
        if (!report_embedding(run)) {
            return cancel(run, err);
        }
    }
    return ICA_OK;
}

enum ica_status ica_run_collect(struct ica_run *run, struct ica_run_features *features,
                                struct ica_result *result, struct ica_error *err)
{
    enum ica_status status = wait_for_files(run, err);
    return status ? status
                  : ica_run_features_collect(features, &run->vectors, run->items, run->n_items,
                                             result, err);
}

enum ica_status ica_run_learn(struct ica_run *run, const char *name,
                              struct ica_own_concept *concept, struct ica_result *result,
                              struct ica_error *err)
{
    struct ica_run_features features = {0};
    enum ica_status status = ica_run_collect(run, &features, result, err);
    if (!status) {
        status = ica_own_concept_learn(concept, name, &features.view,
                                       &run->context.engine.embedder->model, err);
    }
    ica_run_features_clear(&features);
    if (status) {
        ica_result_clear(result);
    }
    return status;
}

enum ica_status ica_run_embed_ready(struct ica_run *run, ica_run_visit *visit, void *context,
                                    struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    while (run->n_visited < run->n_items && !status) {
        struct ica_run_item *item = run->items[run->n_visited];
        if (!atomic_load(&item->is_done)) {
            break;
        }
        struct ica_image_features features;
        const struct ica_run_finding finding = {
            .file = run->n_visited,
            .id = item->image.id,
            .features = ica_run_item_features(item, &features) ? &features : NULL,
            .failure = &item->error,
            .thumbnail = &item->image.thumbnail,
            .siglip = item->siglip,
        };
        status = visit(context, &finding, err);
        run->items[run->n_visited++] = NULL;
        ica_run_item_free(item);
    }
    return status;
}

enum ica_status ica_run_embed(struct ica_run *run, ica_run_visit *visit, void *context,
                              struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    while (run->n_visited < run->n_items && !status) {
        (void)ica_executor_wait(run->context.engine.executor, run->lane, POLL_MS);
        status = report_embedding(run) ? ica_run_embed_ready(run, visit, context, err)
                                       : cancel(run, err);
    }
    return status;
}

void ica_run_close(struct ica_run *run)
{
    if (!run) {
        return;
    }
    atomic_store(&run->context.cancelled, true);
    ica_executor_queue_close(run->context.engine.executor, run->lane);
    ica_feature_cache_flush(run->context.engine.features); /* for the next run, or process */
    for (size_t i = 0; i < run->n_items; i++) {
        ica_run_item_free(run->items[i]);
    }
    free(run->items);
    ica_large_array_clear(&run->vectors.array);
    forget_next(run, true);
    ica_miniature_file_close(&run->context.miniatures);
    ica_kept_pictures_free(run->context.pictures);
    ica_image_ids_clear(&run->ids);
    free(run);
}
