/* SPDX-License-Identifier: Apache-2.0 */
#include "application/jobs/indexer.h"

#include "base/log.h"
#include "ports/vector_index.h"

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
