/* SPDX-License-Identifier: Apache-2.0 */
/* Backs up, restores and checks a SQLite store. The database snapshot is taken first and renamed
 * last, so a folder with a database has all its files. A restore copies the backup into a hidden
 * folder of the store, then swaps it in. */
#include "adapters/stores/sqlite/backup.h"

#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "adapters/stores/sql/blob_tables.h"
#include "adapters/stores/sqlite/check.h"
#include "adapters/stores/sqlite/collections/collection_schema.h"
#include "adapters/stores/sqlite/connection.h"
#include "adapters/stores/sqlite/store_folder.h"
#include "base/file_io.h"
#include "base/log.h"
#include "support/sql/rows.h"

#define STAGE            "copying"
#define MAX_OPEN_FOLDERS 8
#define WRITE_VERSION_AT 18

#define UPLOADS " FROM images JOIN collections ON collection = collections.id WHERE folder IS NULL"

struct copy {
    struct ica_store_folder from;
    struct ica_store_folder to; /* all zero for a check, which only looks for the files */
    struct ica_blob_store *from_files;
    struct ica_blob_store *to_files;
    const struct ica_monitor *monitor;
    struct ica_backup_summary *summary;
};

static void close_copy(struct copy *copy)
{
    ica_blob_store_destroy(copy->to_files);
    ica_blob_store_destroy(copy->from_files);
    ica_store_folder_close(&copy->to);
    ica_store_folder_close(&copy->from);
}

static enum ica_status open_source(struct copy *copy, const struct ica_sqlite_store *store,
                                   const char *path, const char *what, struct ica_error *err)
{
    enum ica_status status = ica_store_folder_open(&copy->from, path, ICA_STORE_INSPECT, err);
    if (!status && !ica_store_folder_has(&copy->from, ICA_STORE_DATABASE)) {
        status =
            ica_error_set(err, ICA_ENOTFOUND,
                          "No %s found in %.200s: " ICA_STORE_DATABASE " is missing.", what, path);
    }
    return status ? status : store->open_files(&copy->from_files, copy->from.files, err);
}

static enum ica_status open_target(struct copy *copy, const struct ica_sqlite_store *store,
                                   const char *path, struct ica_error *err)
{
    enum ica_status status = ica_store_folder_open(&copy->to, path, ICA_STORE_REPLACE, err);
    return status ? status : store->open_files(&copy->to_files, copy->to.files, err);
}

static enum ica_status check_different(const struct ica_store_folder *one, const char *other,
                                       struct ica_error *err)
{
    struct stat a;
    struct stat b;
    bool is_same = fstat(one->fd, &a) == 0 && stat(other, &b) == 0 && a.st_dev == b.st_dev &&
                   a.st_ino == b.st_ino;
    return is_same
               ? ica_error_set(err, ICA_EINVALID,
                               "%.200s is the store itself, which already has a " ICA_STORE_DATABASE
                               ".",
                               other)
               : ICA_OK;
}

/* ---- Uploads ---- */

/* ICA_ENOTFOUND, ICA_ECORRUPT or ICA_EIO if the file is lost. */
static enum ica_status read_upload(const struct copy *copy, const char *sha256,
                                   struct ica_buffer *content, struct ica_error *err)
{
    enum ica_status status = copy->from_files->ops->read(copy->from_files, sha256, content, err);
    if (!copy->to_files) {
        return status == ICA_ETOOLARGE ? ICA_OK : status; /* `content` may hold nothing */
    }
    if (status && status != ICA_ENOMEM) { /* an earlier backup may still have it */
        ica_buffer_clear(content);
        status = copy->to_files->ops->read(copy->to_files, sha256, content, NULL) ? status : ICA_OK;
    }
    return status;
}

/* `row` has the hash, and the names of a collection and an image that need the file. */
static enum ica_status copy_upload(struct copy *copy, struct ica_statement *row,
                                   struct ica_error *err)
{
    char sha256[ICA_SHA256_TEXT_SIZE] = "";
    struct ica_error failure = {.text = "The database has an invalid hash for it."};
    struct ica_buffer content = {.max_bytes = copy->to_files ? SIZE_MAX : 0};
    bool is_hash = ica_column_text(row, 0, sha256, sizeof sha256) &&
                   strspn(sha256, "0123456789abcdef") == sizeof sha256 - 1;
    enum ica_status status = is_hash ? read_upload(copy, sha256, &content, &failure) : ICA_ECORRUPT;
    if (status == ICA_ENOTFOUND || status == ICA_ECORRUPT || status == ICA_EIO) {
        ica_log(ICA_LOG_WARNING, "collections",
                "\"%s\" in collection \"%s\" is missing or damaged: %s", ica_column_string(row, 2),
                ica_column_string(row, 1), failure.text);
        copy->summary->n_missing++;
        status = ICA_OK;
    } else if (status) {
        (void)ica_error_set(err, status, "%s", failure.text);
    } else if (copy->to_files) {
        status = copy->to_files->ops->put(copy->to_files, ica_buffer_text(&content), content.size,
                                          sha256, err);
        status = status ? ica_error_prefix(err, status, "Cannot write to %.200s: ", copy->to.files)
                        : ICA_OK;
        copy->summary->n_files++;
        copy->summary->bytes += content.size;
    }
    ica_buffer_clear(&content);
    return status;
}

static enum ica_status copy_uploads(struct copy *copy, const struct ica_database *database,
                                    struct ica_error *err)
{
    struct ica_statement *statement = NULL;
    bool row = true;
    enum ica_status status = ica_database_prepare(
        database,
        "SELECT hash, name, path FROM (SELECT sha256 AS hash, name, path" UPLOADS
        "  UNION ALL SELECT sidecar, name, path || '.xmp'" UPLOADS " AND sidecar IS NOT NULL"
        "  UNION ALL SELECT CAST(jpeg AS TEXT), name, path || ' (preview)' FROM previews"
        "  JOIN images ON image = images.id JOIN collections ON collection = collections.id"
        "  WHERE " ICA_SQL_PREVIEW_IS_BLOB ")"
        " GROUP BY hash",
        &statement, err);
    while (!status && row) {
        status = ica_database_step(database, statement, &row, err);
        status = status || !row ? status : copy_upload(copy, statement, err);
        if (!status && !ica_monitor_step(copy->monitor, STAGE, copy->summary->n_files, 0)) {
            status =
                ica_error_set(err, ICA_ECANCELLED, "Cancelled; run the command again to resume.");
        }
    }
    ica_statement_free(statement);
    return status;
}

/* ---- The database ---- */

static enum ica_status count(const struct ica_database *database,
                             struct ica_backup_summary *summary, struct ica_error *err)
{
    const struct ica_sql sql = {
        .text = "SELECT count(*), total(n_images), (SELECT page_count * page_size"
                "  FROM pragma_page_count, pragma_page_size) FROM collections"};
    int64_t counts[3];
    enum ica_status status = ica_sql_numbers(database, &sql, counts, 3, err);
    summary->n_collections = (size_t)counts[0];
    summary->n_images = (size_t)counts[1];
    summary->bytes += (uint64_t)counts[2];
    return status;
}

/* Count what the database at `path` holds, and copy or look for its uploads. */
static enum ica_status count_and_copy_uploads(struct copy *copy, char *path, struct ica_error *err)
{
    struct ica_database database = {
        .path = path, .driver = &ica_sqlite_driver, .schema = &ica_collection_schema};
    enum ica_status status = ica_database_open_to_read(&database, err);
    /* Temporary files would need room on a disk that may be full. */
    status = status ? status : ica_database_run(&database, "PRAGMA temp_store = MEMORY", err);
    status = status ? status : count(&database, copy->summary, err);
    char blobs_id[ICA_RANDOM_ID_SIZE] = "";
    status = status ? status : ica_sql_blob_store_id(&database, blobs_id, err);
    if (*blobs_id && copy->to_files) {
        ica_log(ICA_LOG_WARNING, "collections",
                "only the database is copied; its files are in the folder %s of --blobs", blobs_id);
    }
    status = status || *blobs_id ? status : copy_uploads(copy, &database, err);
    ica_database_close(&database);
    return status;
}

/* Truncating, not removing, an earlier attempt keeps the folder marked as incomplete. */
static enum ica_status begin_snapshot(const struct ica_store_folder *to, struct ica_error *err)
{
    int fd = openat(to->fd, ICA_STORE_INCOMPLETE,
                    O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW | O_CLOEXEC, 0600);
    if (fd < 0 || (mkdirat(to->fd, ICA_STORE_FILES, 0700) && errno != EEXIST)) {
        enum ica_status status = ica_error_set_errno(err, errno);
        (void)close(fd);
        return ica_error_prefix(err, status, "Cannot write to %.200s: ", to->path);
    }
    (void)close(fd);
    (void)unlinkat(to->fd, ICA_STORE_INCOMPLETE "-journal", 0);
    return ICA_OK;
}

static enum ica_status write_snapshot(struct copy *copy, const char *path, struct ica_error *err)
{
    struct ica_database source = {.path = copy->from.database,
                                  .driver = &ica_sqlite_driver,
                                  .schema = &ica_collection_schema};
    enum ica_status status = ica_database_open_to_read(&source, err);
    if (!status) {
        status = ica_sql_execute(&source, ICA_SQL("VACUUM INTO ?1", ICA_AS_TEXT(path)), err);
        status = status == ICA_EFULL
                     ? ica_error_set(err, status, "No space left in %.200s.", copy->to.path)
                     : status;
    }
    ica_database_close(&source);
    return status;
}

/* Copy the database and uploads. The caller then seals the target: gives it its checksum and final
 * name. */
static enum ica_status copy_store(struct copy *copy, struct ica_error *err)
{
    char path[ICA_MAX_COLLECTION_PATH];
    /* SQLite could take a relative path for a URI. */
    (void)snprintf(path, sizeof path, "%s%s/" ICA_STORE_INCOMPLETE,
                   copy->to.path[0] == '/' ? "" : "./", copy->to.path);
    enum ica_status status = begin_snapshot(&copy->to, err);
    status = status ? status : write_snapshot(copy, path, err);
    status = status ? status : ica_sqlite_check_collections(path, err);
    status = status ? status : count_and_copy_uploads(copy, path, err);
    return status ? status : copy->to_files->ops->sync(copy->to_files, err);
}

static enum ica_status report_missing(const struct ica_backup_summary *summary, const char *advice,
                                      struct ica_error *err)
{
    return summary->n_missing == 0
               ? ICA_OK
               : ica_error_set(err, ICA_ECORRUPT, "%zu uploaded %s missing or damaged. %s",
                               summary->n_missing,
                               summary->n_missing == 1 ? "file is" : "files are", advice);
}

/* ---- Backing up ---- */

/* A snapshot has no write-ahead log until it is opened as a store, and its header says so
 * (sqlite.org/fileformat.html, 1.3.3). */
static bool is_unused_backup(const char *path)
{
    struct ica_buffer header = {.max_bytes = WRITE_VERSION_AT + 1};
    bool is_unused = !ica_file_read_head(path, header.max_bytes, &header, NULL) &&
                     header.size == header.max_bytes && header.data[WRITE_VERSION_AT] == 1;
    ica_buffer_clear(&header);
    return is_unused;
}

/* Only an unused backup may be replaced: any other store may have changes that would be lost. */
static enum ica_status check_replaceable(const struct ica_store_folder *to, bool force,
                                         struct ica_error *err)
{
    bool is_backup = is_unused_backup(to->database);
    if (ica_store_folder_has(to, ICA_STORE_DATABASE) && !(force && is_backup)) {
        return ica_error_set(err, ICA_EINVALID, "%.200s already exists: %s.", to->database,
                             is_backup
                                 ? "choose another folder, or replace that backup with --force"
                                 : "choose another folder, or move the file away");
    }
    return ica_store_folder_has(to, ICA_STORE_LOG)
               ? ica_error_set(
                     err, ICA_EINVALID,
                     "%.200s-wal belongs to another database: move it next to that database.",
                     to->database)
               : ICA_OK;
}

enum ica_status ica_sqlite_back_up(const struct ica_sqlite_store *store,
                                   const struct ica_backup_request *request,
                                   struct ica_backup_summary *summary, struct ica_error *err)
{
    struct copy copy = {.monitor = request->monitor, .summary = summary};
    *summary = (struct ica_backup_summary){0};
    enum ica_status status = open_source(&copy, store, store->folder, "collection store", err);
    status = status ? status : check_different(&copy.from, request->folder, err);
    status = status ? status : open_target(&copy, store, request->folder, err);
    status = status ? status : check_replaceable(&copy.to, request->force, err);
    status = status ? status : copy_store(&copy, err);
    status = status ? status : ica_store_folder_seal(&copy.to, err);
    summary->is_written = !status;
    close_copy(&copy);
    return status ? status
                  : report_missing(summary,
                                   "The backup has everything else. Upload them again, or "
                                   "take them from an earlier backup.",
                                   err);
}

/* ---- Restoring ---- */

static int remove_entry(const char *path, const struct stat *st, int kind, struct FTW *place)
{
    (void)st;
    (void)kind;
    (void)place;
    return remove(path);
}

/* A staging folder with a finished database is kept, because it may hold the previous store. */
static void discard_staging(const struct ica_store_folder *store, const char *path)
{
    if (!ica_store_folder_has(store, ICA_STORE_STAGING "/" ICA_STORE_DATABASE)) {
        (void)nftw(path, remove_entry, MAX_OPEN_FOLDERS, FTW_DEPTH | FTW_PHYS);
    }
}

static enum ica_status stage(struct copy *copy, const struct ica_sqlite_store *store,
                             const char *path, bool force, struct ica_error *err)
{
    enum ica_status status = force ? ICA_OK : ica_store_folder_verify(&copy->from, err);
    status = status ? status : open_target(copy, store, path, err);
    status = status ? status : copy_store(copy, err);
    if (!status && !force) {
        status = report_missing(copy->summary, "--force restores the rest.", err);
    }
    return status ? ica_error_prefix(err, status, "Nothing was restored: ")
                  : ica_store_folder_seal(&copy->to, err);
}

enum ica_status ica_sqlite_restore(const struct ica_sqlite_store *store,
                                   const struct ica_backup_request *request,
                                   struct ica_backup_summary *summary, struct ica_error *err)
{
    char staging[ICA_MAX_COLLECTION_PATH];
    struct ica_store_folder target = {0};
    struct copy copy = {.monitor = request->monitor, .summary = summary};
    *summary = (struct ica_backup_summary){0};
    enum ica_status status = open_source(&copy, store, request->folder, "backup", err);
    status = status ? status : check_different(&copy.from, store->folder, err);
    status =
        status ? status : ica_store_folder_open(&target, store->folder, ICA_STORE_REPLACE, err);
    if (!status) {
        (void)snprintf(staging, sizeof staging, "%s/" ICA_STORE_STAGING, target.path);
        discard_staging(&target, staging);
        status = stage(&copy, store, staging, request->force, err);
        discard_staging(&target, staging);
    }
    close_copy(&copy);
    status = status ? status : ica_store_folder_swap(&target, summary->replaced, err);
    summary->is_written = !status;
    ica_store_folder_close(&target);
    return status;
}

enum ica_status ica_sqlite_check_store(const struct ica_sqlite_store *store, struct ica_error *err)
{
    struct ica_backup_summary summary = {0};
    struct copy copy = {.summary = &summary};
    enum ica_status status = open_source(&copy, store, store->folder, "collection store", err);
    status = status ? status : ica_store_folder_verify(&copy.from, err);
    status = status ? status : ica_sqlite_check_collections(copy.from.database, err);
    status = status ? status : count_and_copy_uploads(&copy, copy.from.database, err);
    close_copy(&copy);
    return status ? status
                  : report_missing(&summary, "Upload them again, or restore a backup.", err);
}
