/* SPDX-License-Identifier: Apache-2.0 */
/* Copies a store's tables, files and API keys to another SQL store of any dialect. */
#include "adapters/stores/sql/migration/migration.h"

#include <string.h>

#include "adapters/stores/sql/migration/table.h"
#include "adapters/stores/sql/migration/target.h"
#include "base/log.h"
#include "base/memory.h"
#include "domain/stages.h"
#include "support/sql/rows.h"

struct migration {
    const struct ica_sql_store_parts *from;
    const struct ica_sql_store_parts *to;
    const struct ica_monitor *monitor;
    struct ica_migration_summary *summary;
};

/* ---- Files: uploaded images, sidecars and previews ------------------------------------------- */

#define HASH_LENGTH (ICA_SHA256_TEXT_SIZE - 1)

#define UPLOADS " FROM images JOIN collections ON collection = collections.id WHERE folder IS NULL"

/* A read checks the content against its hash. */
static enum ica_status read_file(struct ica_blob_store *blobs, const char *sha256,
                                 struct ica_buffer *content, struct ica_error *err)
{
    ica_buffer_clear(content);
    return strspn(sha256, "0123456789abcdef") == HASH_LENGTH
               ? blobs->ops->read(blobs, sha256, content, err)
               : ica_error_set(err, ICA_ECORRUPT, "The file's hash is invalid.");
}

/* From the database if the row has the content itself. */
static enum ica_status read_source(const struct migration *copy, struct ica_statement *row,
                                   const char *sha256, struct ica_buffer *content,
                                   struct ica_error *err)
{
    ica_buffer_clear(content);
    return ica_column_size(row, 0) == HASH_LENGTH
               ? read_file(copy->from->blobs, sha256, content, err)
               : ica_buffer_append(content, ica_column_blob(row, 0), ica_column_size(row, 0), err);
}

static enum ica_status write_file(struct ica_blob_store *blobs, struct ica_buffer *content,
                                  struct ica_error *err)
{
    char sha256[ICA_SHA256_TEXT_SIZE];
    enum ica_status status =
        blobs->ops->put(blobs, ica_buffer_text(content), content->size, sha256, err);
    return status ? status : read_file(blobs, sha256, content, err);
}

static bool is_lost(enum ica_status status)
{
    return status == ICA_ENOTFOUND || status == ICA_ECORRUPT;
}

/* `row` has the hash or the content, what it is, and an image and collection that need it. */
static enum ica_status copy_file(void *context, struct ica_statement *row, struct ica_error *err)
{
    const struct migration *copy = context;
    char sha256[ICA_SHA256_TEXT_SIZE];
    struct ica_error failure = {0};
    struct ica_buffer content = {.max_bytes = SIZE_MAX};
    bool is_missing = false;
    ica_offloaded_hash(row, 0, sha256);
    enum ica_status status = read_file(copy->to->blobs, sha256, &content, &failure);
    if (is_lost(status)) {
        status = read_source(copy, row, sha256, &content, &failure);
        is_missing = is_lost(status);
        status = status ? status : write_file(copy->to->blobs, &content, &failure);
    }
    const size_t size = content.size;
    ica_buffer_clear(&content);
    if (is_missing) {
        ica_log(ICA_LOG_WARNING, "migration",
                "the %s of \"%s\" in collection \"%s\" is missing or damaged: %s",
                ica_row_text(row, 1), ica_row_text(row, 2), ica_row_text(row, 3), failure.text);
        copy->summary->n_missing++;
    } else if (status) {
        return ica_error_set(err, status, "%s", failure.text);
    } else {
        copy->summary->n_files++;
        copy->summary->file_bytes += size;
    }
    return ica_monitor_step(copy->monitor, ICA_STAGE_COPYING, copy->summary->n_files, 0)
               ? ICA_OK
               : ica_error_set(err, ICA_ECANCELLED, "The migration was cancelled.");
}

/* Copy the files that the source's database needs and the target lacks, and read each back. Files
 * that the source has lost are logged and counted. The source must be in a read transaction. */
static enum ica_status migrate_files(struct migration *migration, struct ica_error *err)
{
    static const char *const queries[] = {
        ("SELECT hash, kind, path, name FROM"
         " (SELECT *, row_number() OVER (PARTITION BY hash) AS nth FROM"
         "  (SELECT sha256 AS hash, 'file' AS kind, path, name" UPLOADS
         "   UNION ALL SELECT sidecar, 'sidecar', path, name" UPLOADS " AND sidecar IS NOT NULL)"
         "  AS uses) AS numbered WHERE nth = 1"),
        ("SELECT jpeg, 'preview', path, name FROM previews JOIN images ON images.id = image"
         " JOIN collections ON collections.id = collection WHERE ?1 OR length(jpeg) = ?2"),
    };
    const struct ica_sql_store_parts *to = migration->to;
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < ICA_ARRAY_LEN(queries) && !status; i++) {
        const struct ica_sql select = {
            queries[i], {ICA_AS_BOOL(to->offloads_previews), ICA_AS_INT(HASH_LENGTH)}};
        status = ica_sql_stream(migration->from->database, &select, copy_file, migration, err);
    }
    return status || migration->summary->n_files == 0 ? status
                                                      : to->blobs->ops->sync(to->blobs, err);
}

/* ---- State and transactions ------------------------------------------------------------------ */

#define AREA "migration"

/* Each side is idle while the other works. */
#define NO_TIMEOUTS                                                                                \
    "SET LOCAL idle_in_transaction_session_timeout = 0; SET LOCAL statement_timeout = 0"

/* In the order of their references. Jobs, events and locks are left behind: a server finds
 * unfinished work when it starts. A trigger on `embedding_passes` refills the embedding queue. */
static const struct table {
    const char *name;
    const char *key;
} tables[] = {
    {"collections", "id"},
    {"grants", "collection, key"},
    {"models", "id"},
    {"collection_models", "collection, model"},
    {"images", "id"},
    {"vectors", "id"},
    {"looks", "image, model"},
    {"annotations", "image, model, cell"},
    {"miniatures", "image"},
    {"previews", "image"},
    {"groupings", "collection, id"},
    {"group_texts", "collection, grouping, group_id, decision"},
    {"decisions", "collection, number"},
    {"void_decisions", "collection, number"},
    {"replays", "collection, grouping"},
    {"assignments", "collection, grouping, image"},
    {"groups", "collection, grouping, id"},
    {"hidden_images", "collection, image"},
    {"maps", "collection"},
    {"derived_results", "collection, name"},
    {"embedding_passes", "collection, model"},
};

typedef enum ica_status migration_step(struct migration *migration, struct ica_error *err);

/* Run `step` on one snapshot of the source. */
static enum ica_status with_snapshot(struct migration *migration, migration_step *step,
                                     struct ica_error *err)
{
    const struct ica_database *source = migration->from->database;
    const char *begin = ica_database_choose(
        source, "BEGIN", "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY;" NO_TIMEOUTS);
    enum ica_status status = ica_database_run(source, begin, err);
    return status ? status : ica_database_end(source, step(migration, err), err);
}

/* Run `step` in one transaction of the target. */
static enum ica_status with_transaction(struct migration *migration, migration_step *step,
                                        struct ica_error *err)
{
    const struct ica_database *target = migration->to->database;
    enum ica_status status = ica_database_begin(target, err);
    if (status) {
        return status;
    }
    if (ica_database_dialect(target) == ICA_SQL_POSTGRES) {
        status = ica_database_run(target, NO_TIMEOUTS, err);
    }
    return ica_database_end(target, status ? status : step(migration, err), err);
}

/* ---- Tables ---- */

static enum ica_status each_table(const struct migration *migration,
                                  enum ica_status (*action)(const struct ica_table_pair *pair,
                                                            struct ica_error *err),
                                  struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < ICA_ARRAY_LEN(tables) && !status; i++) {
        const char *name = tables[i].name;
        const struct ica_table_pair pair = {
            .source = migration->from->database,
            .source_name = name,
            .target = migration->to->database,
            .target_name = strcmp(name, "collections") == 0 ? ICA_MIGRATING_COLLECTIONS : name,
            .key = tables[i].key,
            .offloaded =
                strcmp(name, "previews") == 0 && migration->to->offloads_previews ? "jpeg" : NULL,
            .monitor = migration->monitor,
        };
        status = action(&pair, err);
    }
    return status;
}

static enum ica_status claim(struct migration *migration, struct ica_error *err)
{
    return ica_migration_target_claim(migration->to->database, &migration->summary->is_resumed,
                                      err);
}

static enum ica_status clear(struct migration *migration, struct ica_error *err)
{
    return ica_migration_target_clear(migration->to->database, err);
}

static enum ica_status copy_tables(struct migration *migration, struct ica_error *err)
{
    enum ica_status status = each_table(migration, ica_table_copy, err);
    if (status != ICA_ECONFLICT) {
        return status;
    }
    ica_log(ICA_LOG_WARNING, AREA,
            "the source has changed since the last attempt; copying its database again");
    status = with_transaction(migration, clear, err);
    return status ? status : each_table(migration, ica_table_copy, err);
}

/* ---- Keys ---- */

static bool is_same_key(const struct ica_access_key *a, const struct ica_access_key *b)
{
    return a && strcmp(a->name, b->name) == 0 && strcmp(a->sha256, b->sha256) == 0 &&
           a->rights == b->rights && a->max_requests == b->max_requests &&
           a->max_images == b->max_images && a->created_s == b->created_s;
}

/* The target keeps the keys that it has. */
static enum ica_status copy_keys(struct migration *migration, struct ica_error *err)
{
    struct ica_key_store *source = migration->from->keys;
    struct ica_key_store *target = migration->to->keys;
    struct ica_access_keys wanted = {0};
    struct ica_access_keys before = {0};
    struct ica_access_keys after = {0};
    enum ica_status status = source->ops->load(source, &wanted, err);
    status = status ? status : target->ops->load(target, &before, err);
    for (size_t i = 0; i < wanted.n && !status; i++) {
        if (!ica_access_keys_find_id(&before, wanted.items[i].id)) {
            status = target->ops->add(target, &wanted.items[i], err);
        }
    }
    status = status ? status : target->ops->load(target, &after, err);
    for (size_t i = 0; i < wanted.n && !status; i++) {
        const struct ica_access_key *key = &wanted.items[i];
        if (!is_same_key(ica_access_keys_find_id(&after, key->id), key)) {
            status = ica_error_set(err, ICA_ECONFLICT,
                                   "%.200s has a different version of the API key \"%s\" (%s). "
                                   "Revoke it there, then migrate again.",
                                   target->path, key->name, key->id);
        }
    }
    migration->summary->n_keys = wanted.n;
    ica_access_keys_clear(&after);
    ica_access_keys_clear(&before);
    ica_access_keys_clear(&wanted);
    return status;
}

/* ---- The whole migration ---- */

static enum ica_status copy_snapshot(struct migration *migration, struct ica_error *err)
{
    enum ica_status status = copy_tables(migration, err);
    return status ? status : migrate_files(migration, err);
}

static enum ica_status verify_and_publish(struct migration *migration, struct ica_error *err)
{
    enum ica_status status = each_table(migration, ica_table_verify, err);
    if (status == ICA_ECORRUPT) {
        return ica_error_prefix(err, status,
                                "Verification failed. Stop whatever still writes to the source, "
                                "then migrate again. ");
    }
    return status ? status : ica_migration_target_publish(migration->to->database, err);
}

static enum ica_status finish(struct migration *migration, struct ica_error *err)
{
    return with_transaction(migration, verify_and_publish, err);
}

enum ica_status ica_sql_inspect_source(const struct ica_database *database,
                                       struct ica_migration_summary *summary, struct ica_error *err)
{
    const struct ica_sql collections = {.text = "SELECT count(*) FROM collections"};
    const struct ica_sql images = {.text = "SELECT CAST(sum(n_images) AS bigint) FROM collections"};
    int64_t n_collections = 0;
    int64_t n_images = 0;
    enum ica_status status = ica_migration_check_finished(database, err);
    status = status ? status : ica_sql_number(database, &collections, &n_collections, err);
    status = status ? status : ica_sql_number(database, &images, &n_images, err);
    summary->n_collections = (size_t)n_collections;
    summary->n_images = (size_t)n_images;
    return status || n_collections > 0
               ? status
               : ica_error_set(err, ICA_ENOTFOUND, "%.200s has no collections to migrate.",
                               database->path);
}

enum ica_status ica_sql_migrate(const struct ica_sql_store_parts *from,
                                const struct ica_sql_store_parts *to,
                                const struct ica_monitor *monitor,
                                struct ica_migration_summary *summary, struct ica_error *err)
{
    struct migration migration = {from, to, monitor, summary};
    enum ica_status status = with_transaction(&migration, claim, err);
    status = status ? status : copy_keys(&migration, err);
    status = status ? status : with_snapshot(&migration, copy_snapshot, err);
    /* A new snapshot, so that changes made during the copy are noticed instead of lost. */
    status = status ? status : with_snapshot(&migration, finish, err);
    summary->is_complete = !status;
    return status || summary->n_missing == 0
               ? status
               : ica_error_set(err, ICA_ECORRUPT,
                               "%zu %s missing or damaged in the source. Everything else "
                               "was migrated.",
                               summary->n_missing,
                               summary->n_missing == 1 ? "file is" : "files are");
}
