/* SPDX-License-Identifier: Apache-2.0 */
/* The collection store on SQLite or PostgreSQL: creates, reads, changes and removes collections on
 * pooled connections. */
#include "adapters/stores/sql/collections/collection_store.h"

#include <stdlib.h>

#include "adapters/stores/sql/blob_tables.h"
#include "adapters/stores/sql/collections/collection_database.h"
#include "adapters/stores/sql/collections/store_parts.h"
#include "adapters/stores/sql/coordination.h"
#include "adapters/stores/sql/migration/target.h"
#include "support/sql/rows.h"

struct collection_store {
    struct ica_collection_store base;
    struct ica_sql_pool *pool;
    ica_collection_remover *remover;
    struct ica_sql_vector_store vectors;
    struct ica_sql_embedding_queue queue;
    struct ica_sql_derived_store derived;
    struct ica_sql_annotation_store annotations;
    struct ica_miniature_source miniatures;
};

static struct ica_sql_pool *pool_of(struct ica_collection_store *self)
{
    return ((struct collection_store *)self)->pool;
}

/* ---- Collections ----------------------------------------------------------------------------- */

static enum ica_status list(struct ica_collection_store *self, const char *id,
                            ica_visit_collection *visit, void *context, struct ica_error *err)
{
    const struct ica_database *database;
    enum ica_status status = ica_pool_take(pool_of(self), ICA_CONNECTION_READ, &database, err);
    status = status ? status : ica_collection_list(database, id, visit, context, err);
    return ica_pool_give_back(pool_of(self), database, status);
}

static enum ica_status insert_collection(const struct ica_database *database,
                                         const struct ica_collection *collection,
                                         struct ica_error *err)
{
    const char *folder = *collection->folder ? collection->folder : NULL;
    const struct ica_sql sql = {
        "INSERT INTO collections (id, name, folder, created, owner, revision, has_videos)"
        " VALUES (?1, ?2, ?3, ?4, ?5, 0, ?6)",
        {ICA_AS_TEXT(collection->id), ICA_AS_TEXT(collection->name), ICA_AS_BYTES(folder),
         ICA_AS_INT(collection->created_s), ICA_AS_TEXT(collection->owner),
         ICA_AS_BOOL(collection->has_videos)}};
    enum ica_status status = ica_sql_execute(database, &sql, err);
    return status && ica_database_failure(database) == ICA_SQL_FAILURE_CONSTRAINT
               ? ica_error_set(err, ICA_EINVALID, "A collection for %.200s already exists.",
                               folder ? folder : collection->id)
               : status;
}

struct write_args {
    const struct ica_collection *collection; /* to insert first; may be NULL */
    const char *id;
    int64_t expected_revision;
    const struct ica_collection_change *change;
    int64_t revision;
};

static enum ica_status write_change(const struct ica_database *database, void *context,
                                    struct ica_error *err)
{
    struct write_args *write_args = context;
    enum ica_status status =
        write_args->collection ? insert_collection(database, write_args->collection, err) : ICA_OK;
    return status ? status
                  : ica_collection_write(database, write_args->id, write_args->expected_revision,
                                         write_args->change, &write_args->revision, err);
}

static enum ica_status create(struct ica_collection_store *self,
                              const struct ica_collection *collection,
                              const struct ica_grouping *grouping, struct ica_error *err)
{
    const struct ica_collection_change first = {.grouping = grouping};
    struct write_args write_args = {
        .collection = collection, .id = collection->id, .change = &first};
    return ica_pool_write(pool_of(self), write_change, &write_args, err);
}

#define GRACE_MS (ICA_FILE_GRACE_S * INT64_C(1000))
#define HOLD_FILES(dialect)                                                                        \
    "INSERT INTO locks (name, owner, lease_ms) SELECT hash, 'removal', ?2"                         \
    " FROM" ICA_SQL_BLOB_USES(                                                                     \
        dialect) " WHERE collection = ?1 AND hash <> '' GROUP BY hash"                             \
                 " ON CONFLICT (name) DO UPDATE SET lease_ms = excluded.lease_ms"

/* Lease each file of the collection for the grace period, and drop the leases that have ended. */
static enum ica_status lease_files(const struct ica_database *database, const char *id,
                                   struct ica_error *err)
{
    int64_t now_ms = 0;
    enum ica_status status = ica_sql_now_ms(database, &now_ms, err);
    const struct ica_sql prune = {"DELETE FROM locks WHERE owner = ?1 AND lease_ms < ?2",
                                  {ICA_AS_TEXT("removal"), ICA_AS_INT(now_ms)}};
    const struct ica_sql hold = {
        ica_database_choose(database, HOLD_FILES(SQLITE), HOLD_FILES(POSTGRES)),
        {ICA_AS_TEXT(id), ICA_AS_INT(now_ms + GRACE_MS)}};
    status = status ? status : ica_sql_execute(database, &prune, err);
    return status ? status : ica_sql_execute(database, &hold, err);
}

enum ica_status ica_collection_delete(const struct ica_database *database, const char *id,
                                      struct ica_error *err)
{
    const struct ica_sql sql = {"DELETE FROM collections WHERE id = ?1", {ICA_AS_TEXT(id)}};
    enum ica_status status = lease_files(database, id, err);
    status = status ? status : ica_sql_execute(database, &sql, err);
    return status || ica_database_changes(database) > 0
               ? status
               : ica_error_set(err, ICA_ENOTFOUND, "Collection %.16s not found.", id);
}

static enum ica_status write_removal(const struct ica_database *database, void *context,
                                     struct ica_error *err)
{
    const struct write_args *write_args = context;
    return ica_collection_delete(database, write_args->id, err);
}

static enum ica_status remove_collection(struct ica_collection_store *self, const char *id,
                                         struct ica_error *err)
{
    ica_collection_remover *remover = ((struct collection_store *)self)->remover;
    if (!remover) {
        return ica_pool_write(pool_of(self), write_removal, &(struct write_args){.id = id}, err);
    }
    const struct ica_database *database;
    enum ica_status status = ica_pool_take(pool_of(self), ICA_CONNECTION_WRITE, &database, err);
    status = status ? status : remover(database, id, err);
    return ica_pool_give_back(pool_of(self), database, status);
}

/* ---- Contents of a collection ---------------------------------------------------------------- */

static enum ica_status images(struct ica_collection_store *self, const char *id,
                              const struct ica_model *model, ica_visit_image *visit, void *context,
                              struct ica_error *err)
{
    const struct ica_database *database;
    enum ica_status status = ica_pool_take(pool_of(self), ICA_CONNECTION_READ, &database, err);
    status = status ? status : ica_collection_read_images(database, id, model, visit, context, err);
    return ica_pool_give_back(pool_of(self), database, status);
}

static enum ica_status hidden_images(struct ica_collection_store *self, const char *id,
                                     ica_visit_image *visit, void *context, struct ica_error *err)
{
    const struct ica_database *database;
    enum ica_status status = ica_pool_take(pool_of(self), ICA_CONNECTION_READ, &database, err);
    status = status ? status : ica_collection_read_hidden(database, id, visit, context, err);
    return ica_pool_give_back(pool_of(self), database, status);
}

static enum ica_status features(struct ica_collection_store *self, const char *id,
                                const struct ica_model *model, const int64_t which[], size_t n,
                                ica_visit_features *visit, void *context, struct ica_error *err)
{
    const struct ica_miniature_source *shelf = &((struct collection_store *)self)->miniatures;
    const struct ica_database *database;
    enum ica_status status = ica_pool_take(pool_of(self), ICA_CONNECTION_READ, &database, err);
    status = status ? status
                    : ica_collection_read_features(database, id, model, which, n, shelf, visit,
                                                   context, err);
    return ica_pool_give_back(pool_of(self), database, status);
}

static enum ica_status query(struct ica_collection_store *self, const char *id,
                             struct ica_collection_queries **out, struct ica_error *err)
{
    return ica_sql_queries_open(out, pool_of(self), id, err);
}

static enum ica_status map(struct ica_collection_store *self, const char *id,
                           ica_visit_map_place *visit, void *context, struct ica_error *err)
{
    const struct ica_database *database;
    enum ica_status status = ica_pool_take(pool_of(self), ICA_CONNECTION_READ, &database, err);
    status = status ? status : ica_collection_read_map(database, id, visit, context, err);
    return ica_pool_give_back(pool_of(self), database, status);
}

static enum ica_status preview(struct ica_collection_store *self, const char *id, int64_t image,
                               struct ica_buffer *out, struct ica_error *err)
{
    const struct ica_database *database;
    enum ica_status status = ica_pool_take(pool_of(self), ICA_CONNECTION_READ, &database, err);
    status = status ? status : ica_collection_read_preview(database, id, image, out, err);
    return ica_pool_give_back(pool_of(self), database, status);
}

static enum ica_status change(struct ica_collection_store *self, const char *id, int64_t revision,
                              const struct ica_collection_change *wanted, int64_t *now,
                              struct ica_error *err)
{
    struct write_args write_args = {.id = id, .expected_revision = revision, .change = wanted};
    enum ica_status status = ica_pool_write(pool_of(self), write_change, &write_args, err);
    if (now) {
        *now = write_args.revision;
    }
    return status;
}

static enum ica_status uses(struct ica_collection_store *self, const char *sha256, bool *used,
                            struct ica_error *err)
{
    const struct ica_sql sql = {
        "SELECT 1 FROM images JOIN collections ON collection = collections.id"
        " WHERE (sha256 = ?1 OR sidecar = ?1) AND folder IS NULL LIMIT 1",
        {ICA_AS_TEXT(sha256)}};
    const struct ica_database *database;
    int64_t found = 0;
    enum ica_status status = ica_pool_take(pool_of(self), ICA_CONNECTION_READ, &database, err);
    status = status ? status : ica_sql_number(database, &sql, &found, err);
    *used = found != 0;
    status = status || *used ? status : ica_sql_is_preview(database, sha256, used, err);
    return ica_pool_give_back(pool_of(self), database, status);
}

static enum ica_status released_at(struct ica_collection_store *self, const char *sha256,
                                   int64_t *time_s, struct ica_error *err)
{
    const struct ica_sql sql = {"SELECT (lease_ms - ?2) / 1000 FROM locks WHERE name = ?1",
                                {ICA_AS_TEXT(sha256), ICA_AS_INT(GRACE_MS)}};
    return ica_pool_number(pool_of(self), &sql, time_s, err);
}

static enum ica_status size(struct ica_collection_store *self, uint64_t *bytes,
                            struct ica_error *err)
{
    const struct ica_sql sql = {
        .text = pool_of(self)->dialect == ICA_SQL_SQLITE
                    ? "SELECT page_count * page_size FROM pragma_page_count, pragma_page_size"
                    : "SELECT pg_database_size(current_database())"};
    int64_t n;
    enum ica_status status = ica_pool_number(pool_of(self), &sql, &n, err);
    *bytes = (uint64_t)n;
    return status;
}

/* ---- Miniatures ------------------------------------------------------------------------------ */

/* Load a miniature (a tiny copy for comparing near-duplicates); `place` is the image's row id. */
static bool read_miniature(const struct ica_miniature_source *self, uint64_t place,
                           uint8_t *samples, size_t size)
{
    struct collection_store *store =
        (struct collection_store *)((char *)(uintptr_t)self -
                                    offsetof(struct collection_store, miniatures));
    const struct ica_sql sql = {"SELECT samples FROM miniatures WHERE image = ?1",
                                {ICA_AS_INT(place)}};
    struct ica_cursor rows = ica_pool_cursor(store->pool, &sql, NULL);
    bool good = ica_cursor_next(&rows) && ica_column_copy(rows.row, 0, samples, size);
    return !ica_cursor_close(&rows) && good;
}

/* ---- Opening --------------------------------------------------------------------------------- */

static void destroy(struct ica_collection_store *self)
{
    struct collection_store *store = (struct collection_store *)self;
    ica_sql_vector_store_clear(&store->vectors);
    ica_pool_release(store->pool);
    free(store);
}

static const struct ica_collection_store_ops ops = {
    .list = list,
    .create = create,
    .remove = remove_collection,
    .images = images,
    .hidden_images = hidden_images,
    .features = features,
    .preview = preview,
    .query = query,
    .map = map,
    .change = change,
    .uses = uses,
    .released_at = released_at,
    .size = size,
    .destroy = destroy,
};

enum ica_status ica_sql_collection_store_open(struct ica_collection_store **out,
                                              struct ica_sql_pool *pool,
                                              ica_collection_remover *remover,
                                              struct ica_error *err)
{
    const struct ica_database *database;
    *out = NULL;
    enum ica_status status = ica_pool_take(pool, ICA_CONNECTION_READ, &database, err);
    status = status ? status : ica_migration_check_finished(database, err);
    if (ica_pool_give_back(pool, database, status)) {
        return status;
    }
    struct collection_store *store = calloc(1, sizeof *store);
    if (!store) {
        return ica_error_nomem(err, "the collection store");
    }
    store->base = (struct ica_collection_store){.ops = &ops, .path = pool->path};
    store->pool = ica_pool_keep(pool);
    store->remover = remover;
    ica_sql_vector_store_init(&store->vectors, pool);
    ica_sql_derived_store_init(&store->derived, pool);
    ica_sql_embedding_queue_init(&store->queue, pool);
    store->base.queue = &store->queue.base;
    store->base.vectors = &store->vectors.base;
    store->base.derived = &store->derived.base;
    ica_sql_annotation_store_init(&store->annotations, pool);
    store->base.annotations = &store->annotations.base;
    store->miniatures.read = read_miniature;
    *out = &store->base;
    return ICA_OK;
}
