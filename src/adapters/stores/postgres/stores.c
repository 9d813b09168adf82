/* SPDX-License-Identifier: Apache-2.0 */
/* Opens the SQL collection store on PostgreSQL, with a nearest-neighbour index on pgvector 0.7 or
 * newer. Without the extension nothing is indexed. */
#include "adapters/stores/postgres/stores.h"

#include <stdlib.h>

#include "adapters/stores/postgres/pgvector/index_tables.h"
#include "adapters/stores/sql/collections/collection_store.h"
#include "ports/vector_index.h"

struct pgvector_index {
    struct ica_vector_index base;
    struct ica_sql_pool *pool;
};

static struct ica_sql_pool *pool_of(struct ica_vector_index *self)
{
    return ((struct pgvector_index *)self)->pool;
}

static enum ica_status candidates(struct ica_vector_index *self, const char *id,
                                  const struct ica_model *model,
                                  const struct ica_vector_query *query, ica_visit_vector *visit,
                                  void *context, bool *is_indexed, struct ica_error *err)
{
    const struct ica_pgvector_search search = {id, model, query, visit, context};
    const struct ica_database *database = NULL;
    *is_indexed = false;
    if (model->dim > ICA_MAX_HALFVEC_DIM) {
        return ICA_OK;
    }
    enum ica_status status = ica_pool_take(pool_of(self), ICA_CONNECTION_READ, &database, err);
    return status ? status
                  : ica_pool_give_back(pool_of(self), database,
                                       ica_pgvector_search(database, &search, is_indexed, err));
}

static enum ica_status update(struct ica_vector_index *self, const struct ica_model *model,
                              const atomic_bool *stop, struct ica_error *err)
{
    return model->dim > ICA_MAX_HALFVEC_DIM ? ICA_OK
                                            : ica_pgvector_update(pool_of(self), model, stop, err);
}

static void destroy(struct ica_vector_index *self)
{
    free(self);
}

static const struct ica_vector_index_ops ops = {
    .candidates = candidates,
    .update = update,
    .destroy = destroy,
};

/* Borrows the pool. */
static enum ica_status open_index(struct ica_vector_index **out, struct ica_sql_pool *pool,
                                  struct ica_error *err)
{
    struct pgvector_index *index = malloc(sizeof *index);
    *out = NULL;
    if (!index) {
        return ica_error_nomem(err, "the vector index");
    }
    *index = (struct pgvector_index){{&ops}, pool};
    *out = &index->base;
    return ICA_OK;
}

enum ica_status ica_postgres_collection_store_open(struct ica_collection_store **out,
                                                   struct ica_sql_pool *pool, struct ica_error *err)
{
    enum ica_status status = ica_sql_collection_store_open(out, pool, NULL, err);
    status = status ? status : open_index(&(*out)->vectors->index, pool, err);
    if (status) {
        ica_collection_store_destroy(*out);
        *out = NULL;
    }
    return status;
}
