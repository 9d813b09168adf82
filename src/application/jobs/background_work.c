/* SPDX-License-Identifier: Apache-2.0 */
/* The work that a job runner does besides jobs: analyses, embedding and vector indexing. */
#include "application/jobs/runner_parts.h"

#include "application/collections/analysis/analysis.h"
#include "application/collections/update/grouping_update.h"
#include "application/collections/update/second_embedding.h"
#include "application/jobs/jobs.h"
#include "base/deadline.h"
#include "base/log.h"
#include "base/memory.h"
#include "ports/vector_index.h"

#define IMAGES_PER_WORKER  4 /* sets the batch size, and so how long a new job waits */
#define PAUSE_S            60
#define CLOSING_INTERVAL_S 60

static bool should_continue(void *stop, const char *stage, size_t done, size_t total)
{
    (void)stage;
    (void)done;
    (void)total;
    return !atomic_load((const atomic_bool *)stop);
}

/* One user of the queue: an analyser or an embedder. */
struct task {
    struct ica_background_pass *pass;
    struct ica_analyser *analyser;
    struct ica_embedder *embedder;
    struct ica_model model;
    const struct ica_monitor *monitor;
    struct ica_background_times *times;
};

static enum ica_status run_batch(const struct task *task, const struct ica_queue_batch *batch,
                                 struct ica_error *err)
{
    struct ica_collections *collections = task->pass->collections;
    const struct ica_collections_config *config = ica_collections_config(collections);
    struct ica_embedding_queue *queue = config->store->queue;
    const struct ica_second_embedding work = {.collections = collections,
                                              .id = batch->collection,
                                              .embedder = task->embedder,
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
    return status ? status : finished;
}

/* A review runs as a job, so that it is given up like one if it does not fit into memory. */
static enum ica_status review_if_due(const struct task *task, const struct ica_queue_batch *batch,
                                     struct ica_error *err)
{
    struct ica_job_store *jobs = task->pass->jobs;
    bool only_at_end = ica_now_s() < task->times->closed_s + CLOSING_INTERVAL_S;
    bool is_due = false;
    if (batch->n == 0 || task->embedder != ica_review_embedder(task->pass->collections)) {
        return ICA_OK;
    }
    enum ica_status status = ica_groupings_need_review(task->pass->collections, batch->collection,
                                                       only_at_end, &is_due, err);
    if (status || !is_due) {
        return status;
    }
    task->times->closed_s = ica_now_s();
    return jobs->ops->add_routine(jobs, batch->collection, ICA_MAX_WAITING_JOBS, err);
}

/* Run the analyser's closing step if it is due after `batch`. Clusters are made when no image is
 * left, which also catches up after a crash, and now and then during a long pass. */
static enum ica_status close_if_due(const struct task *task, const struct ica_queue_batch *batch,
                                    struct ica_error *err)
{
    const struct ica_analysis_plan *plan = task->analyser->plan;
    struct ica_collections *collections = task->pass->collections;
    struct ica_annotation_store *store = ica_collections_config(collections)->store->annotations;
    char ungrouped[ICA_COLLECTION_ID_SIZE] = "";
    const char *id = ungrouped;
    enum ica_status status = ICA_OK;
    if (plan->has_clusters) {
        if (batch->n > 0 && ica_now_s() < task->times->closed_s + CLOSING_INTERVAL_S) {
            return ICA_OK;
        }
        status = store->ops->find_ungrouped(store, task->analyser, ungrouped, err);
    } else if (batch->n > 0) {
        struct ica_queue_progress progress = {0};
        status =
            ica_analysis_progress(collections, batch->collection, task->analyser, &progress, err);
        id = progress.done < progress.total ? "" : batch->collection;
    }
    status = status || !*id ? status : plan->close(collections, id, task->monitor, err);
    task->times->closed_s = ica_now_s();
    return status;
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
        task->times->resume_s = ica_now_s() + PAUSE_S;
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
    if (ica_now_s() < task->times->resume_s) {
        return false;
    }
    struct ica_error error = {0};
    struct ica_queue_batch batch;
    size_t limit = ica_size_min(IMAGES_PER_WORKER * config->engine->executor->parallel.n_workers,
                                ICA_MAX_QUEUE_BATCH);
    enum ica_status status =
        queue->ops->take(queue, &task->model, limit, pass->lease_ms, &batch, &error);
    status = status || batch.n == 0 ? status : run_batch(task, &batch, &error);
    status =
        status ? status : (task->analyser ? close_if_due : review_if_due)(task, &batch, &error);
    pass->is_urgent = batch.is_promoted;
    if (status && status != ICA_ECANCELLED) {
        back_off(task, &batch, &error);
    } else if (batch.n > 0) {
        pass->has_warned = false;
    }
    return batch.n > 0;
}

/* Give a turn to each analyser that goes first, or to each other. False if none had work. */
static bool analyse(struct task task, bool goes_first)
{
    struct ica_analyser *const *all =
        ica_collections_config(task.pass->collections)->engine->analysers;
    bool has_worked = false;
    for (size_t i = 0; all && all[i]; i++) {
        task.analyser = all[i];
        task.model = ica_analyser_model(all[i]);
        task.times = &task.pass->analysers[i];
        has_worked |= all[i]->plan->goes_first == goes_first && work_on(&task);
    }
    return has_worked;
}

/* Searches prefer SigLIP 2, but groups need SigLIP. If both are installed, one follows the other.
 */
static bool embed(struct task task)
{
    struct ica_embedder *for_search = ica_collections_config(task.pass->collections)->background;
    struct ica_embedder *for_groups = ica_review_embedder(task.pass->collections);
    struct ica_embedder *all[] = {for_search, for_groups == for_search ? NULL : for_groups};
    bool has_worked = false;
    for (size_t i = 0; i < ICA_ARRAY_LEN(all) && all[i] && !has_worked; i++) {
        task.embedder = all[i];
        task.model = all[i]->model;
        task.times = &task.pass->embedding[i];
        has_worked = work_on(&task);
    }
    return has_worked;
}

/* Analysers that do not go first take turns with embedding, unless a search waits for that. */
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
    const struct task task = {.pass = pass, .monitor = &monitor};
    if (analyse(task, true)) {
        return ICA_BACKGROUND_WORKED;
    }
    bool has_worked = embed(task);
    if (!(has_worked && pass->is_urgent) && !atomic_load(stop)) {
        has_worked |= analyse(task, false);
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
