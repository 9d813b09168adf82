/* SPDX-License-Identifier: Apache-2.0 */
/* The model whose embeddings a grouping uses: the one that its settings name, else the engine's. */
#include "application/collections/update/grouping_steps.h"

#include "application/collections/grouping_settings.h"
#include "application/collections/update/second_embedding.h"
#include "base/log.h"

struct wanted {
    int64_t grouping;
    char model[ICA_MAX_MODEL_NAME];
};

static enum ica_status take_model(void *context, const struct ica_grouping_summary *summary,
                                  struct ica_error *err)
{
    struct wanted *wanted = context;
    (void)err;
    if (summary->grouping.id == wanted->grouping) {
        ica_grouping_settings_model(summary->grouping.settings, wanted->model);
    }
    return ICA_OK;
}

static struct ica_embedder *find_embedder(const struct ica_engine *engine, const char *id,
                                          const char *model)
{
    struct ica_embedder *named =
        *model && engine->models ? ica_model_set_embedder(engine->models, model) : NULL;
    if (*model && !named) {
        ica_log(ICA_LOG_WARNING, "collections",
                "collection %s: %s is not installed; grouping with %s instead", id, model,
                engine->embedder->model.name);
    }
    return named ? named : engine->embedder;
}

enum ica_status ica_grouping_model_open(struct ica_collections **out,
                                        struct ica_collections *collections, const char *id,
                                        int64_t grouping, const struct ica_monitor *monitor,
                                        struct ica_error *err)
{
    struct ica_collections_config config = *ica_collections_config(collections);
    struct ica_engine engine = *config.engine;
    struct ica_collection_queries *queries = NULL;
    struct wanted wanted = {.grouping = grouping};
    *out = NULL;
    enum ica_status status = ica_collections_query(collections, id, &queries, err);
    status = status ? status : queries->ops->groupings(queries, take_model, &wanted, err);
    ica_collection_queries_close(queries);
    engine.embedder = find_embedder(config.engine, id, wanted.model);
    if (!status && engine.embedder != config.engine->embedder) {
        const struct ica_second_embedding work = {
            .collections = collections, .id = id, .embedder = engine.embedder, .monitor = monitor};
        status = ica_second_embedding_complete(&work, err);
    }
    config.engine = &engine;
    return status ? status : ica_collections_open(out, &config, err);
}
