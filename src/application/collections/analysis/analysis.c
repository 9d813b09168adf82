/* SPDX-License-Identifier: Apache-2.0 */
/* Runs analysers on the images of a collection. */
#include "application/collections/analysis/analysis.h"

#include <stdlib.h>

#include "application/collections/collection_images.h"
#include "base/log.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/vectors/dot.h"

#define SAME_THING_COSINE 0.4 /* about where two faces are grouped */

enum ica_status ica_analysis_switch(struct ica_collections *collections, const char *id,
                                    const char *name, enum ica_analysis_state state, bool downloads,
                                    const struct ica_monitor *monitor, struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(collections);
    struct ica_annotation_store *store = config->store->annotations;
    struct ica_analyser *analyser = ica_engine_analyser(config->engine, name);
    if (!analyser) {
        return ica_error_set(err, ICA_EUNAVAILABLE, "This program cannot analyse %s.", name);
    }
    enum ica_status status = state ? analyser->prepare(analyser, downloads, monitor, err) : ICA_OK;
    if (!status && !state && analyser->plan->withdraw) {
        status = analyser->plan->withdraw(collections, id, err);
    }
    return status ? status
                  : store->ops->set_state(store, (struct ica_analysis){id, analyser}, state, err);
}

enum ica_status ica_analysis_progress(struct ica_collections *collections, const char *id,
                                      const struct ica_analyser *analyser,
                                      struct ica_queue_progress *out, struct ica_error *err)
{
    struct ica_embedding_queue *queue = ica_collections_config(collections)->store->queue;
    const struct ica_model model = ica_analyser_model(analyser);
    return queue->ops->progress(queue, &model, id, out, err);
}

struct batch {
    struct ica_analyser *analyser;
    enum ica_analysis_state state;
    struct ica_original_files files;
    struct ica_snapshot *snapshot;
    struct ica_analysed_image results[ICA_MAX_QUEUE_BATCH]; /* `sha256` is "" after a failure */
    struct ica_error errors[ICA_MAX_QUEUE_BATCH];
};

struct findings {
    struct ica_annotations all;
    int64_t time_ms; /* the current frame's */
};

static enum ica_status add_at_time(void *context, const struct ica_annotation *annotation,
                                   struct ica_error *err)
{
    struct findings *found = context;
    struct ica_annotation timed = *annotation;
    timed.time_ms = found->time_ms;
    return found->all.n < ICA_MAX_ANNOTATIONS ? ica_annotations_add(&found->all, &timed, err)
                                              : ICA_OK;
}

/* Whether another frame shows the same thing better. Two faces of one image count as two people,
 * so a video must list each only once. */
static bool is_repeat(const struct ica_annotations *all, const struct ica_annotation *one)
{
    for (size_t i = 0; i < all->n && one->dim > 0; i++) {
        const struct ica_annotation *other = &all->items[i].annotation;
        bool is_better =
            other->score != one->score ? other->score > one->score : other->time_ms < one->time_ms;
        if (other->time_ms != one->time_ms && is_better &&
            ica_dot(other->vector, one->vector, one->dim) >= SAME_THING_COSINE) {
            return true;
        }
    }
    return false;
}

struct original {
    const struct ica_original_files *files;
    const struct ica_collection_image *image;
};

static enum ica_status enlarge(void *context, uint32_t side, struct ica_pixels *out,
                               struct ica_error *err)
{
    const struct original *self = context;
    struct ica_storyboard board = {0};
    enum ica_status status = ica_original_files_frames(self->files, self->image, side, &board, err);
    *out = board.frames[0].pixels;
    board.frames[0].pixels = (struct ica_pixels){0};
    ica_storyboard_clear(&board);
    return status;
}

static enum ica_status analyse_frames(struct ica_analyser *analyser, struct original original,
                                      struct ica_annotations *out, struct ica_error *err)
{
    struct ica_storyboard board = {0};
    struct findings found = {0};
    enum ica_status status =
        ica_original_files_frames(original.files, original.image, analyser->side, &board, err);
    for (size_t i = 0; i < board.n && !status; i++) {
        const struct ica_analyser_input input = {&board.frames[i].pixels,
                                                 board.n == 1 ? enlarge : NULL, &original};
        found.time_ms = board.frames[i].time_ms;
        status = analyser->analyse(analyser, &input, add_at_time, &found, err);
    }
    for (size_t i = 0; i < found.all.n && !status; i++) {
        const struct ica_annotation *one = &found.all.items[i].annotation;
        status = is_repeat(&found.all, one) ? ICA_OK : ica_annotations_add(out, one, err);
    }
    ica_annotations_clear(&found.all);
    ica_storyboard_clear(&board);
    return status;
}

static void analyse_image(void *context, size_t i)
{
    struct batch *batch = context;
    const struct ica_collection_image *image = &batch->snapshot->images->items[i];
    struct ica_analysed_image *result = &batch->results[i];
    bool is_skipped =
        (image->info.duration_ms && batch->analyser->skips_videos) ||
        (batch->state == ICA_ANALYSIS_SELECTIVE && !batch->analyser->is_promising(image));
    bool is_done =
        is_skipped || !analyse_frames(batch->analyser, (struct original){&batch->files, image},
                                      &result->annotations, &batch->errors[i]);
    result->number = image->number;
    result->sha256 = is_done ? image->sha256 : "";
}

static enum ica_status add_failure(const struct batch *batch, size_t i,
                                   struct ica_analysis_failures *failed, struct ica_error *err)
{
    const struct ica_error *why = &batch->errors[i];
    if (!failed->first.status && why->status != ICA_ENOTFOUND) {
        (void)ica_error_set(&failed->first, why->status, "%.200s: %s",
                            batch->snapshot->images->items[i].path, why->text);
    }
    return ica_number_list_add(&failed->images, batch->results[i].number, err);
}

void ica_analysis_failures_report(struct ica_analysis_failures *failed, const char *name)
{
    if (failed->first.status) {
        ica_log(ICA_LOG_WARNING, "collections",
                "%zu image%s could not be searched for %s, and will be tried again. %s",
                failed->images.n, ica_plural(failed->images.n), name, failed->first.text);
    }
    free(failed->images.items);
}

enum ica_status ica_analysis_run(struct ica_collections *collections, const char *id,
                                 struct ica_analyser *analyser, const int64_t images[], size_t n,
                                 struct ica_analysis_failures *failed, struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(collections);
    struct ica_annotation_store *store = config->store->annotations;
    struct ica_collection_queries *queries = NULL;
    struct batch batch = {.analyser = analyser};
    enum ica_status status = analyser->prepare(analyser, false, NULL, err);
    status = status ? status : ica_collections_query(collections, id, &queries, err);
    status =
        status ? status : queries->ops->analysis_state(queries, analyser->name, &batch.state, err);
    status = status ? status : ica_snapshot_load_images(&batch.snapshot, queries, images, n, err);
    ica_collection_queries_close(queries);
    status = status ? status
                    : ica_original_files_open(&batch.files, collections,
                                              &batch.snapshot->collection, err);
    n = status ? 0 : batch.snapshot->images->n;
    if (n > 0) {
        ica_parallel_run(&config->engine->executor->parallel, n, analyse_image, &batch);
        status = store->ops->put(store, (struct ica_analysis){id, analyser}, batch.results, n, err);
    }
    for (size_t i = 0; i < n; i++) {
        status = status || *batch.results[i].sha256 ? status : add_failure(&batch, i, failed, err);
        ica_annotations_clear(&batch.results[i].annotations);
    }
    ica_original_files_close(&batch.files);
    ica_snapshot_release(batch.snapshot);
    return status;
}

static enum ica_status complete(struct ica_collections *collections, const char *id,
                                struct ica_analyser *analyser, const struct ica_monitor *monitor,
                                struct ica_error *err)
{
    const struct ica_image_query query = {.filter.awaits = analyser->name, .limit = SIZE_MAX};
    struct ica_collection_queries *queries = NULL;
    struct ica_number_list waiting = {0};
    struct ica_analysis_failures failed = {0};
    enum ica_analysis_state state = ICA_ANALYSIS_OFF;
    enum ica_status status = ica_collections_query(collections, id, &queries, err);
    status = status ? status : queries->ops->analysis_state(queries, analyser->name, &state, err);
    status = status || !state ? status : ica_lookup_images(queries, &query, &waiting, err);
    ica_collection_queries_close(queries);
    const size_t step =
        ica_size_min(8 * ica_collections_config(collections)->engine->executor->parallel.n_workers,
                     ICA_MAX_QUEUE_BATCH);
    for (size_t done = 0; done < waiting.n && !status; done += step) {
        status = ica_monitor_step(monitor, analyser->name, done, waiting.n)
                     ? ica_analysis_run(collections, id, analyser, waiting.items + done,
                                        ica_size_min(step, waiting.n - done), &failed, err)
                     : ica_error_set(err, ICA_ECANCELLED, "The work was cancelled.");
    }
    free(waiting.items);
    ica_analysis_failures_report(&failed, analyser->name);
    return status;
}

enum ica_status ica_analyses_complete(struct ica_collections *collections, const char *id,
                                      const struct ica_monitor *monitor, struct ica_error *err)
{
    struct ica_analyser *const *analyser = ica_collections_config(collections)->engine->analysers;
    enum ica_status status = ICA_OK;
    for (; analyser && *analyser && !status; analyser++) {
        struct ica_error failure = {0};
        status = complete(collections, id, *analyser, monitor, &failure);
        if (status == ICA_EUNAVAILABLE && (*analyser)->plan->is_default) {
            ica_log(ICA_LOG_WARNING, "collections", "%s", failure.text);
        } else if (status) {
            return ica_error_set(err, status, "%s", failure.text);
        }
        status = (*analyser)->plan->close(collections, id, monitor, err);
    }
    return status;
}
