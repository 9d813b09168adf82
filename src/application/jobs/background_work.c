/* SPDX-License-Identifier: Apache-2.0 */
/* The work that a job runner does besides jobs: background embedding and vector indexing. */
#include "application/jobs/background_work.h"

#include <stdlib.h>

#include "application/collections/update/grouping_update.h"
#include "application/collections/update/second_embedding.h"
#include "base/deadline.h"
#include "base/log.h"
#include "base/memory.h"
#include "ports/vector_index.h"

#define IMAGES_PER_WORKER 4 /* sets the batch size, and so how long a new job waits */
#define PAUSE_S           60

static bool goes_on(void *stop, const char *stage, size_t done, size_t total)
{
    (void)stage;
    (void)done;
    (void)total;
    return !atomic_load((const atomic_bool *)stop);
}

static enum ica_status embed_batch(const struct ica_background_pass *pass,
                                   const struct ica_queue_batch *batch, const atomic_bool *stop,
                                   struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(pass->collections);
    struct ica_embedding_queue *queue = config->store->queue;
    const struct ica_monitor monitor = {.step = goes_on, .context = (void *)(uintptr_t)stop};
    const struct ica_second_embedding work = {.collections = pass->collections,
                                              .id = batch->collection,
                                              .embedder = config->background,
                                              .is_background = true,
                                              .monitor = &monitor};
    struct ica_number_list failed = {0};
    enum ica_status status = ica_second_embedding_run(&work, batch->images, batch->n, &failed, err);
    enum ica_status finished = queue->ops->finish(queue, &config->background->model, batch,
                                                  failed.items, failed.n, status ? NULL : err);
    free(failed.items);
    status = status ? status : finished;
    status =
        status ? status : ica_groupings_review(pass->collections, batch->collection, &monitor, err);
    /* A review that conflicts with an edit is retried after the next batch. */
    return status == ICA_ECONFLICT && !finished ? ICA_OK : status;
}

/* A folder that cannot be opened holds up its own collection only. */
static void back_off(struct ica_background_pass *pass, const struct ica_queue_batch *batch,
                     const struct ica_error *error)
{
    const struct ica_collections_config *config = ica_collections_config(pass->collections);
    struct ica_embedding_queue *queue = config->store->queue;
    const struct ica_model *model = &config->background->model;
    if (batch->n == 0 || error->status == ICA_EMODEL ||
        queue->ops->pause(queue, model, batch->collection, PAUSE_S * 1000, NULL)) {
        pass->resume_s = ica_now_s() + PAUSE_S;
    }
    if (!pass->has_warned) {
        ica_log(ICA_LOG_WARNING, "jobs", "background embedding with %s is paused: %s", model->name,
                error->text);
    }
    pass->has_warned = true;
}

enum ica_background_step ica_background_pass_step(struct ica_background_pass *pass,
                                                  const atomic_bool *stop)
{
    const struct ica_collections_config *config = ica_collections_config(pass->collections);
    struct ica_executor *executor = config->engine->executor;
    struct ica_embedding_queue *queue = config->store->queue;
    if (!config->background || ica_now_s() < pass->resume_s) {
        return ICA_BACKGROUND_NOTHING;
    }
    if (!executor->ops->is_idle(executor)) {
        return ICA_BACKGROUND_YIELDED;
    }
    struct ica_error error = {0};
    struct ica_queue_batch batch;
    size_t limit =
        ica_size_min(IMAGES_PER_WORKER * executor->parallel.n_workers, ICA_MAX_QUEUE_BATCH);
    enum ica_status status =
        queue->ops->take(queue, &config->background->model, limit, pass->lease_ms, &batch, &error);
    if (!status && batch.n == 0) {
        return ICA_BACKGROUND_NOTHING;
    }
    status = status ? status : embed_batch(pass, &batch, stop, &error);
    if (status && status != ICA_ECANCELLED) {
        back_off(pass, &batch, &error);
    } else {
        pass->has_warned = false;
    }
    return ICA_BACKGROUND_WORKED;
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
