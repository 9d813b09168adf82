/* SPDX-License-Identifier: Apache-2.0 */
/* The work that a job runner does besides jobs: analyses, embedding and vector indexing. */
#include "application/jobs/runner_parts.h"

#include <stdlib.h>
#include <string.h>

#include "application/collections/analysis/analysis.h"
#include "application/collections/analysis/collection_people.h"
#include "application/collections/naming/brand_names.h"
#include "application/collections/update/grouping_update.h"
#include "application/collections/update/second_embedding.h"
#include "base/deadline.h"
#include "base/log.h"
#include "base/memory.h"
#include "ports/vector_index.h"

#define IMAGES_PER_WORKER   4 /* sets the batch size, and so how long a new job waits */
#define PAUSE_S             60
#define GROUPING_INTERVAL_S 60

static bool should_continue(void *stop, const char *stage, size_t done, size_t total)
{
    (void)stage;
    (void)done;
    (void)total;
    return !atomic_load((const atomic_bool *)stop);
}

/* One user of the queue: an analyser, or the background model if that is NULL. */
struct task {
    struct ica_background_pass *pass;
    struct ica_analyser *analyser;
    struct ica_model model;
    const struct ica_monitor *monitor;
    double *resume_s;
};

static enum ica_status run_batch(const struct task *task, const struct ica_queue_batch *batch,
                                 struct ica_error *err)
{
    struct ica_collections *collections = task->pass->collections;
    const struct ica_collections_config *config = ica_collections_config(collections);
    struct ica_embedding_queue *queue = config->store->queue;
    const struct ica_second_embedding work = {.collections = collections,
                                              .id = batch->collection,
                                              .embedder = config->background,
                                              .is_background = true,
                                              .monitor = task->monitor};
    struct ica_analysis_failures failed = {0};
    enum ica_status status =
        task->analyser
            ? ica_analysis_run(collections, batch->collection, task->analyser, batch->images,
                               batch->n, &failed, err)
            : ica_second_embedding_run(&work, batch->images, batch->n, &failed.images, err);
    enum ica_status finished = queue->ops->finish(queue, &task->model, batch, failed.images.items,
                                                  failed.images.n, status ? NULL : err);
    ica_analysis_failures_report(&failed, task->model.name);
    status = status ? status : finished;
    if (!status && !task->analyser) {
        status = ica_groupings_review(collections, batch->collection, task->monitor, err);
    }
    /* A review that conflicts with an edit is retried after the next batch. */
    return status == ICA_ECONFLICT && !finished ? ICA_OK : status;
}

/* Faces are grouped when none is left to analyse, and now and then during a long pass. */
static enum ica_status group_faces(const struct task *task, bool is_analysing,
                                   struct ica_error *err)
{
    struct ica_background_pass *pass = task->pass;
    struct ica_annotation_store *store =
        ica_collections_config(pass->collections)->store->annotations;
    char id[ICA_COLLECTION_ID_SIZE] = "";
    if (is_analysing && ica_now_s() < pass->grouped_s + GROUPING_INTERVAL_S) {
        return ICA_OK;
    }
    enum ica_status status = store->ops->find_ungrouped(store, task->analyser, id, err);
    status = status || !*id
                 ? status
                 : ica_collection_people_update(pass->collections, id, task->monitor, err);
    pass->grouped_s = ica_now_s();
    return status;
}

/* Brands are looked for once all the text is known, because other groups must lack them. */
static enum ica_status name_brands(const struct task *task, const char *id, struct ica_error *err)
{
    struct ica_collections *collections = task->pass->collections;
    struct ica_embedding_queue *queue = ica_collections_config(collections)->store->queue;
    struct ica_queue_progress progress;
    enum ica_status status = queue->ops->progress(queue, &task->model, id, &progress, err);
    return status || progress.done < progress.total ? status
                                                    : ica_brand_names_add(collections, id, err);
}

/* A folder that cannot be opened holds up its own collection only. */
static void back_off(const struct task *task, const struct ica_queue_batch *batch,
                     const struct ica_error *error)
{
    struct ica_background_pass *pass = task->pass;
    struct ica_embedding_queue *queue = ica_collections_config(pass->collections)->store->queue;
    if (batch->n == 0 || error->status == ICA_EMODEL ||
        (task->analyser && error->status == ICA_EUNAVAILABLE) ||
        queue->ops->pause(queue, &task->model, batch->collection, PAUSE_S * 1000, NULL)) {
        *task->resume_s = ica_now_s() + PAUSE_S;
    }
    /* Analysers are asked for work also where none is on; job runners report a failing store. */
    if (!pass->has_warned && (!task->analyser || batch->n > 0 || error->status == ICA_ECORRUPT)) {
        ica_log(ICA_LOG_WARNING, "jobs", "background embedding with %s is paused: %s",
                task->model.name, error->text);
        pass->has_warned = true;
    }
}

/* False if there was nothing to do. */
static bool work_on(const struct task *task)
{
    struct ica_background_pass *pass = task->pass;
    const struct ica_collections_config *config = ica_collections_config(pass->collections);
    struct ica_embedding_queue *queue = config->store->queue;
    if (ica_now_s() < *task->resume_s) {
        return false;
    }
    struct ica_error error = {0};
    struct ica_queue_batch batch;
    size_t limit = ica_size_min(IMAGES_PER_WORKER * config->engine->executor->parallel.n_workers,
                                ICA_MAX_QUEUE_BATCH);
    enum ica_status status =
        queue->ops->take(queue, &task->model, limit, pass->lease_ms, &batch, &error);
    status = status || batch.n == 0 ? status : run_batch(task, &batch, &error);
    if (!status && task->analyser && strcmp(task->analyser->name, ICA_FACES) == 0) {
        status = group_faces(task, batch.n > 0, &error);
    } else if (!status && task->analyser && batch.n > 0) {
        status = name_brands(task, batch.collection, &error);
    }
    pass->is_urgent = batch.is_promoted;
    if (status && status != ICA_ECANCELLED) {
        back_off(task, &batch, &error);
    } else if (batch.n > 0) {
        pass->has_warned = false;
    }
    return batch.n > 0;
}

static bool analyse(struct task task, const char *name, double *resume_s)
{
    task.analyser =
        ica_engine_analyser(ica_collections_config(task.pass->collections)->engine, name);
    if (!task.analyser) {
        return false;
    }
    task.model = ica_analyser_model(task.analyser);
    task.resume_s = resume_s;
    return work_on(&task);
}

/* Faces come first, because a user has asked for them. Text, which is on by default and slow, takes
 * turns with embedding, unless a search waits for that. */
enum ica_background_step ica_background_pass_step(struct ica_background_pass *pass,
                                                  const atomic_bool *stop)
{
    const struct ica_collections_config *config = ica_collections_config(pass->collections);
    const struct ica_monitor monitor = {.step = should_continue,
                                        .context = (void *)(uintptr_t)stop};
    struct ica_executor *executor = config->engine->executor;
    if (!executor->ops->is_idle(executor)) {
        return ICA_BACKGROUND_YIELDED;
    }
    struct task task = {.pass = pass, .monitor = &monitor, .resume_s = &pass->resume_s[1]};
    if (analyse(task, ICA_FACES, &pass->resume_s[0])) {
        return ICA_BACKGROUND_WORKED;
    }
    bool has_worked = false;
    if (config->background) {
        task.model = config->background->model;
        has_worked = work_on(&task);
    }
    if (!(has_worked && pass->is_urgent) && !atomic_load(stop)) {
        has_worked |= analyse(task, ICA_TEXT_ANALYSER, &pass->resume_s[2]);
    }
    return has_worked ? ICA_BACKGROUND_WORKED : ICA_BACKGROUND_NOTHING;
}

#define PAUSE_MS 5000
#define RETRY_MS 60000

static unsigned update_index(void *context, const atomic_bool *stop)
{
    struct ica_indexer *indexer = context;
    const struct ica_collections_config *config = ica_collections_config(indexer->collections);
    struct ica_vector_index *index = config->store->vectors->index;
    struct ica_error error = {0};
    enum ica_status status =
        index->ops->update(index, &config->engine->embedder->model, stop, &error);
    bool has_failed = status && status != ICA_ECANCELLED;
    if (has_failed && !indexer->has_warned) {
        ica_log(ICA_LOG_WARNING, "collections", "cannot update the vector index: %s", error.text);
    }
    indexer->has_warned = has_failed;
    return has_failed ? RETRY_MS : PAUSE_MS;
}

enum ica_status ica_indexer_start(struct ica_indexer *indexer, struct ica_collections *collections,
                                  struct ica_error *err)
{
    *indexer = (struct ica_indexer){.collections = collections};
    return ica_collections_config(collections)->store->vectors->index
               ? ica_scheduler_start(&indexer->scheduler, update_index, indexer, err)
               : ICA_OK;
}
