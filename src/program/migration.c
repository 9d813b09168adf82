/* SPDX-License-Identifier: Apache-2.0 */
/* Opens the source and target stores of `collections migrate`, and runs the migration. */
#include "adapters/stores/sql/migration/migration.h"

#include <sys/stat.h>

#include "adapters/stores/key_file/key_file.h"
#include "adapters/stores/sql/migration/target.h"
#include "adapters/stores/sqlite/collections/collection_schema.h"
#include "adapters/stores/sqlite/connection.h"
#include "program/blobs.h"
#include "program/database.h"
#include "program/program.h"

/* Starts all zero. */
struct store {
    struct ica_sql_store_parts parts;
    struct ica_sql_pool *pool; /* NULL: the store is a folder */
    struct ica_store_folder folder;
    struct ica_database file; /* the folder's SQLite database */
};

static void close_store(struct store *store)
{
    ica_key_store_destroy(store->parts.keys);
    ica_blob_store_destroy(store->parts.blobs);
    if (store->pool) {
        (void)ica_pool_give_back(store->pool, store->parts.database, ICA_OK);
    }
    ica_pool_release(store->pool);
    ica_database_close(&store->file);
    ica_store_folder_close(&store->folder);
}

/* A source is opened read-only, so one of an older format is not even upgraded. */
static enum ica_status open_folder(struct store *store, const char *path, bool is_source,
                                   struct ica_error *err)
{
    enum ica_status status = ica_store_folder_open(
        &store->folder, path, is_source ? ICA_STORE_INSPECT : ICA_STORE_REPLACE, err);
    if (!status && is_source && !ica_store_folder_has(&store->folder, ICA_STORE_DATABASE)) {
        return ica_error_set(
            err, ICA_ENOTFOUND,
            "No collection store found in %.200s: " ICA_STORE_DATABASE " is missing.", path);
    }
    if (!status && !is_source && ica_store_folder_has(&store->folder, ICA_STORE_CHECKSUM)) {
        return ica_error_set(err, ICA_EINVALID,
                             "%.200s is a backup. The target of a migration must be empty.", path);
    }
    store->file = (struct ica_database){.driver = &ica_sqlite_driver,
                                        .path = store->folder.database,
                                        .schema = &ica_collection_schema};
    store->parts.database = &store->file;
    return status
               ? status
               : (is_source ? ica_database_open_as_newest : ica_database_open)(&store->file, err);
}

static enum ica_status open_database(struct store *store, const char *location, bool is_source,
                                     struct ica_error *err)
{
    if (!ica_is_database_url(location)) {
        return open_folder(store, location, is_source, err);
    }
    enum ica_status status = is_source ? ica_open_existing_database(&store->pool, location, err)
                                       : ica_open_database(&store->pool, location, 0, err);
    return status ? status
                  : ica_pool_take(store->pool, ICA_CONNECTION_WRITE, &store->parts.database, err);
}

static enum ica_status open_blobs(struct store *store, const struct ica_settings *settings,
                                  const char *place, bool is_source, struct ica_error *err)
{
    const struct ica_blobs_request request = {
        .place = *place || !store->pool ? place : settings->blobs,
        .own_folder = store->pool ? NULL : store->folder.files,
        .database = store->parts.database,
        .only_inspects = is_source,
    };
    store->parts.offloads_previews = ica_blobs_are_in_s3(request.place);
    enum ica_status status = ica_program_open_blobs(&request, &store->parts.blobs, err);
    return status ? ica_error_prefix(err, status,
                                     "The %s's files (%s): ", is_source ? "source" : "target",
                                     is_source ? "--from-blobs" : "--to-blobs")
                  : ICA_OK;
}

static enum ica_status open_keys(struct store *store, const struct ica_settings *settings,
                                 struct ica_error *err)
{
    if (store->pool) {
        return ica_open_database_keys(&store->parts.keys, store->pool, err);
    }
    char path[ICA_MAX_PATH];
    enum ica_status status = ica_path_of(path, ICA_DATA_KEYS, settings->keys, err);
    return status ? status : ica_key_file_open(&store->parts.keys, path, "", err);
}

/* Reject a target that is the source, whose lock would otherwise make it look merely busy. */
static enum ica_status check_different(const struct store *source, const char *target,
                                       struct ica_error *err)
{
    struct stat a;
    struct stat b;
    bool is_same = !source->pool && fstat(source->folder.fd, &a) == 0 && stat(target, &b) == 0 &&
                   a.st_dev == b.st_dev && a.st_ino == b.st_ino;
    return is_same ? ica_error_set(err, ICA_EINVALID, "%.200s is both the source and the target.",
                                   target)
                   : ICA_OK;
}

enum ica_status ica_program_migrate_collections(const struct ica_settings *settings,
                                                const struct ica_migration_request *request,
                                                struct ica_migration_summary *summary,
                                                struct ica_error *err)
{
    struct store from = {0};
    struct store to = {0};
    *summary = (struct ica_migration_summary){0};
    enum ica_status status = open_database(&from, request->from.collections, true, err);
    status = status ? status : ica_sql_inspect_source(from.parts.database, summary, err);
    status = status ? status : open_blobs(&from, settings, request->from.blobs, true, err);
    status = status ? status : open_keys(&from, settings, err);
    status = status ? status : check_different(&from, request->to.collections, err);
    status = status ? status : open_database(&to, request->to.collections, false, err);
    /* Before the blobs, because opening them ties the store to their place. */
    status = status ? status : ica_migration_check_target(to.parts.database, err);
    status = status ? status : open_blobs(&to, settings, request->to.blobs, false, err);
    status = status ? status : open_keys(&to, settings, err);
    status =
        status ? status : ica_sql_migrate(&from.parts, &to.parts, request->monitor, summary, err);
    close_store(&to);
    close_store(&from);
    return status;
}
