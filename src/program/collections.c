/* SPDX-License-Identifier: Apache-2.0 */
/* Opens the collections, their stores and their job runner. */
#include "adapters/metadata/takeout/takeout_json.h"
#include "adapters/metadata/xmp/xmp_sidecar.h"
#include "adapters/network/remote_collections/remote_collections.h"
#include "adapters/stores/blob_folder/blob_folder.h"
#include "adapters/stores/sql/jobs/job_store.h"
#include "adapters/stores/sqlite/backup.h"
#include "adapters/stores/sqlite/collections/pool.h"
#include "adapters/stores/sqlite/collections/stores.h"
#include "adapters/system/system_clock/system_clock.h"
#include "application/collections/local_client.h"
#include "application/search/text_query.h"
#include "base/log.h"
#include "base/network_address.h"
#include "exports/copy_inspection.h"
#include "program/blobs.h"
#include "program/database.h"
#include "program/program.h"

/* A collection's folder is always read recursively. */
static enum ica_status open_folder(void *context, const char *path, struct ica_image_folder **out,
                                   struct ica_error *err)
{
    return ica_program_open_folder(context, path, true, out, err);
}

static enum ica_status open_blobs(struct program *program, struct ica_sql_pool *pool,
                                  const char *place, const char *own_folder, struct ica_error *err)
{
    struct ica_blobs_request request = {.place = place, .own_folder = own_folder, .pool = pool};
    enum ica_status status = ica_pool_take(pool, ICA_CONNECTION_WRITE, &request.database, err);
    return status ? status
                  : ica_pool_give_back(pool, request.database,
                                       ica_program_open_blobs(&request, &program->blobs, err));
}

static enum ica_status open_in_folder(struct program *program, const struct ica_settings *settings,
                                      struct ica_error *err)
{
    char path[ICA_MAX_PATH];
    struct ica_store_folder *folder = &program->store_folder;
    enum ica_status status = ica_path_of(path, ICA_DATA_COLLECTIONS, settings->collections, err);
    if (!status) {
        status = ica_store_folder_open(folder, path, ICA_STORE_USE, err);
    }
    if (!status && ica_store_folder_is_remote(folder)) {
        ica_log(ICA_LOG_WARNING, "collections",
                "%s is on a network or FUSE file system: using it from two machines can corrupt it",
                path);
    }
    if (!status) {
        status =
            ica_sqlite_collection_store_open(&program->collection_store, folder->database, err);
    }
    if (!status) {
        status = ica_sqlite_job_store_open(&program->job_store, folder->database, err);
    }
    struct ica_sql_pool *pool = NULL;
    status = status ? status : ica_sqlite_pool_open(&pool, folder->database, err);
    status = status ? status : open_blobs(program, pool, settings->blobs, folder->files, err);
    ica_pool_release(pool);
    return status;
}

static enum ica_status open_in_database(struct program *program,
                                        const struct ica_settings *settings, struct ica_error *err)
{
    enum ica_status status = ica_check_database_url(settings->collections, err);
    status = status ? status
                    : ica_open_database(&program->database, settings->collections,
                                        settings->database_connections, err);
    if (!status) {
        status = ica_open_database_collections(&program->collection_store, program->database, err);
    }
    status = status ? status : ica_sql_job_store_open(&program->job_store, program->database, err);
    return status ? status : open_blobs(program, program->database, settings->blobs, NULL, err);
}

/* Open the collections, which get a copy of `engine`. */
static enum ica_status open_store(struct program *program, const struct ica_settings *settings,
                                  const struct ica_engine *engine, struct ica_error *err)
{
    enum ica_status status = ica_is_database_url(settings->collections)
                                 ? open_in_database(program, settings, err)
                                 : open_in_folder(program, settings, err);
    const struct ica_collections_config config = {
        .store = program->collection_store,
        .store_folder = program->store_folder.path,
        .blobs = program->blobs,
        .offloads_previews = ica_blobs_are_in_s3(settings->blobs),
        .engine = engine,
        .background = settings->no_background_embedding ? NULL : ica_text_search_refiner(engine),
        .grouping = ica_grouping_options_default(), /* the same in every process */
        .max_file_bytes = (size_t)settings->max_file_size_bytes,
        .sidecar = &ica_xmp_sidecar,
        .takeout = ica_takeout_json_read,
        .excluded = &settings->excluded,
        .followed = ica_settings_followed(settings),
        .open_folder = open_folder,
        .inspect_copies = ica_copies_inspect,
        .inspect_related = ica_related_files_inspect,
        .context = (void *)(uintptr_t)settings, /* open_folder() only reads the settings */
    };
    return status ? status : ica_collections_open(&program->collections, &config, err);
}

enum ica_status ica_program_open_jobs(struct program *program, const struct ica_settings *settings,
                                      const struct ica_engine *engine, struct ica_error *err)
{
    enum ica_status status = open_store(program, settings, engine, err);
    const struct ica_jobs_config config = {
        .collections = program->collections,
        .store = program->job_store,
        .interval_s = (unsigned)settings->library_interval_s,
        .lease_s = (unsigned)settings->job_lease_s,
        .only_queues = settings->command == ICA_COMMAND_SERVE && settings->no_jobs,
    };
    status = status ? status : ica_jobs_open(&program->jobs, &config, err);
    if (!status || *settings->collections || *settings->blobs ||
        settings->command == ICA_COMMAND_WORKER) {
        return status;
    }
    if (*settings->library) {
        return ica_error_prefix(err, status,
                                "--library needs a store for its collection (--collections): ");
    }
    /* Collections were not explicitly requested, so the server runs without them. One that is
     * reachable from other machines rarely needs them. */
    ica_log(ica_is_loopback(settings->listen) ? ICA_LOG_WARNING : ICA_LOG_INFO, "collections", "%s",
            err->text);
    return ICA_OK;
}

/* Open the collections of --server, which embeds images and opens folders itself. */
static enum ica_status open_remote(struct program *program, const struct ica_settings *settings,
                                   struct ica_error *err)
{
    enum ica_status status = ica_program_open_api_client(settings, &program->remote, err);
    return status ? status
                  : ica_remote_client_open(&program->collection_client, program->remote, err);
}

static enum ica_status open_local(struct program *program, const struct ica_settings *settings,
                                  const struct ica_engine *engine, struct ica_error *err)
{
    enum ica_status status = open_store(program, settings, engine, err);
    const struct ica_jobs_config jobs = {.collections = program->collections,
                                         .store = program->job_store};
    return status ? status : ica_local_client_open(&program->collection_client, &jobs, err);
}

enum ica_status ica_program_copy_collections(const struct ica_settings *settings, bool is_restore,
                                             const struct ica_backup_request *request,
                                             struct ica_backup_summary *summary,
                                             struct ica_error *err)
{
    char folder[ICA_MAX_PATH];
    const struct ica_sqlite_store store = {folder, ica_blob_folder_open};
    if (ica_is_database_url(settings->collections)) {
        return ica_error_set(err, ICA_EINVALID,
                             "backup and restore only work on a store in a folder. For PostgreSQL, "
                             "use pg_dump and pg_restore, and copy the files of --blobs.");
    }
    enum ica_status status = ica_path_of(folder, ICA_DATA_COLLECTIONS, settings->collections, err);
    return status ? status
                  : (is_restore ? ica_sqlite_restore : ica_sqlite_back_up)(&store, request, summary,
                                                                           err);
}

static enum ica_status fetch(struct ica_program *self, const char *path, struct ica_buffer *out,
                             struct ica_error *err)
{
    return ica_api_client_fetch(((struct program *)self)->remote, path, out, err);
}

enum ica_status ica_program_open_collections(struct ica_program *self,
                                             const struct ica_settings *settings, bool looks,
                                             struct ica_collection_tools *out,
                                             struct ica_error *err)
{
    struct program *program = (struct program *)self;
    struct ica_engine engine = {.clock = &ica_system_clock};
    bool is_remote = *settings->server;
    enum ica_status status =
        looks && !is_remote ? ica_program_open_engine(self, settings, &engine, err) : ICA_OK;
    if (!status) {
        status = is_remote ? open_remote(program, settings, err)
                           : open_local(program, settings, &engine, err);
    }
    *out = (struct ica_collection_tools){
        .collections = program->collections,
        .client = program->collection_client,
        .clock = &ica_system_clock,
        .fetch = is_remote ? fetch : NULL,
    };
    return status;
}
