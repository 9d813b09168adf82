/* SPDX-License-Identifier: Apache-2.0 */
/* Opens the blob store for the files of collections: the store's own folder, or the --blobs
 * location (PLACE below). */
#include "program/blobs.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/stores/blob_folder/blob_folder.h"
#include "adapters/stores/s3/s3_blob_store.h"
#include "adapters/stores/sql/blob_tables.h"
#include "adapters/stores/sql/database_identity.h"
#include "ports/blob_store.h"
#include "program/paths.h"
#include "support/sql/pool.h"

/* ---- Databases that share the files ---- */

/* Which databases use the files in PLACE/ID/. A restored or cloned database has the original's id
 * but not its images, so neither can tell which files are unused. Each database therefore leaves a
 * marker, a blob that holds its identity, and deletes files only while that is the only one.
 * These functions fail like the blob store and the database. */

struct marker {
    char text[ICA_DATABASE_IDENTITY_SIZE + 64];
    char sha256[ICA_SHA256_TEXT_SIZE];
};

static enum ica_status make_marker(const struct ica_database *database, struct marker *out,
                                   struct ica_error *err)
{
    char identity[ICA_DATABASE_IDENTITY_SIZE];
    enum ica_status status = ica_sql_database_identity(database, identity, err);
    if (status) {
        return status;
    }
    (void)snprintf(out->text, sizeof out->text, "Image Cluster AI uses these files with %s\n",
                   identity);
    ica_sha256_of(out->text, strlen(out->text), out->sha256);
    return ICA_OK;
}

static enum ica_status put_if_missing(struct ica_blob_store *markers, struct marker *marker,
                                      struct ica_error *err)
{
    uint64_t size_bytes;
    enum ica_status status = markers->ops->size(markers, marker->sha256, &size_bytes, err);
    if (status != ICA_ENOTFOUND) {
        return status;
    }
    status = markers->ops->put(markers, marker->text, strlen(marker->text), marker->sha256, err);
    return status ? status : markers->ops->sync(markers, err);
}

struct search {
    const char *own;
    char other[ICA_SHA256_TEXT_SIZE]; /* "" if there is none */
};

static enum ica_status note_other(void *context, const char *sha256, uint64_t size_bytes,
                                  int64_t put_s, struct ica_error *err)
{
    struct search *search = context;
    (void)size_bytes;
    (void)put_s;
    (void)err;
    if (strcmp(sha256, search->own) != 0) {
        (void)snprintf(search->other, sizeof search->other, "%s", sha256);
    }
    return ICA_OK;
}

/* Add the database's marker unless it is there, and write its hash. */
static enum ica_status blob_markers_add(struct ica_blob_store *markers,
                                        const struct ica_database *database,
                                        char sha256[ICA_SHA256_TEXT_SIZE], struct ica_error *err)
{
    struct marker own = {0};
    enum ica_status status = make_marker(database, &own, err);
    memcpy(sha256, own.sha256, sizeof own.sha256);
    return status ? status : put_if_missing(markers, &own, err);
}

/* ICA_ENOTFOUND if no database has left a marker. */
static enum ica_status blob_markers_find(struct ica_blob_store *markers,
                                         const struct ica_database *database, struct ica_error *err)
{
    struct marker own;
    uint64_t size_bytes;
    enum ica_status status = make_marker(database, &own, err);
    status = status ? status : markers->ops->size(markers, own.sha256, &size_bytes, err);
    if (status != ICA_ENOTFOUND) {
        return status;
    }
    struct search search = {.own = ""};
    status = markers->ops->list(markers, note_other, &search, err);
    return status || *search.other ? status
                                   : ica_error_set(err, ICA_ENOTFOUND, "No marker was found.");
}

/* ICA_ECONFLICT if another database has left a marker. */
static enum ica_status refuse_others(struct ica_blob_store *markers, const char *markers_path,
                                     const struct marker *own, struct ica_error *err)
{
    struct search search = {.own = own->sha256};
    enum ica_status status = markers->ops->list(markers, note_other, &search, err);
    return status || !*search.other
               ? status
               : ica_error_set(err, ICA_ECONFLICT,
                               "Clean-up is paused: another copy of this database has used the "
                               "same files. If that copy is gone for good, delete its marker "
                               "%.250s/%.2s/%s*",
                               markers_path, search.other, search.other);
}

/* ---- The guarded store ---- */

struct guard {
    struct ica_blob_store base;
    struct ica_blob_store_ops ops;
    struct ica_blob_store *files;
    struct ica_blob_store *markers;
    struct ica_sql_pool *pool;
    char markers_path[ICA_MAX_PATH];
};

/* The identity is read each time, because the database can be restored under a running process. */
static enum ica_status require_sole_user(const struct guard *guard, struct ica_error *err)
{
    struct marker own;
    struct ica_blob_store *markers = guard->markers;
    const struct ica_database *database;
    enum ica_status status = ica_pool_take(guard->pool, ICA_CONNECTION_READ, &database, err);
    status = status ? status : make_marker(database, &own, err);
    (void)ica_pool_give_back(guard->pool, database, status);
    status = status ? status : put_if_missing(markers, &own, err);
    return status ? status : refuse_others(markers, guard->markers_path, &own, err);
}

static struct ica_blob_store *files_of(struct ica_blob_store *self)
{
    return ((struct guard *)self)->files;
}

static enum ica_status remove_blob(struct ica_blob_store *self, const char *sha256, int64_t until_s,
                                   struct ica_error *err)
{
    enum ica_status status = require_sole_user((struct guard *)self, err);
    return status ? status : files_of(self)->ops->remove(files_of(self), sha256, until_s, err);
}

static enum ica_status put(struct ica_blob_store *self, const void *bytes, size_t size,
                           char sha256[ICA_SHA256_TEXT_SIZE], struct ica_error *err)
{
    return files_of(self)->ops->put(files_of(self), bytes, size, sha256, err);
}

static enum ica_status sync_all(struct ica_blob_store *self, struct ica_error *err)
{
    return files_of(self)->ops->sync(files_of(self), err);
}

static enum ica_status read_blob(struct ica_blob_store *self, const char *sha256,
                                 struct ica_buffer *out, struct ica_error *err)
{
    return files_of(self)->ops->read(files_of(self), sha256, out, err);
}

static enum ica_status size_of(struct ica_blob_store *self, const char *sha256,
                               uint64_t *size_bytes, struct ica_error *err)
{
    return files_of(self)->ops->size(files_of(self), sha256, size_bytes, err);
}

static char *locate(struct ica_blob_store *self, const char *sha256)
{
    return files_of(self)->ops->locate(files_of(self), sha256);
}

static enum ica_status list(struct ica_blob_store *self, ica_visit_blob *visit, void *context,
                            struct ica_error *err)
{
    return files_of(self)->ops->list(files_of(self), visit, context, err);
}

static uint64_t free_bytes(struct ica_blob_store *self)
{
    return files_of(self)->ops->free_bytes(files_of(self));
}

static bool is_down(struct ica_blob_store *self)
{
    return ica_blob_store_is_down(files_of(self));
}

static void destroy(struct ica_blob_store *self)
{
    struct guard *guard = (struct guard *)self;
    ica_blob_store_destroy(guard->files);
    ica_blob_store_destroy(guard->markers);
    ica_pool_release(guard->pool);
    free(guard);
}

/* Replace `*files` with a store whose `remove` fails with ICA_ECONFLICT while there is a marker of
 * another database than the pool's. On success it owns `*files` and `markers`, and keeps the pool.
 * `markers_path` (copied) is for its messages. */
static enum ica_status blob_markers_guard(struct ica_blob_store **files,
                                          struct ica_blob_store *markers, const char *markers_path,
                                          struct ica_sql_pool *pool, struct ica_error *err)
{
    struct guard *guard = calloc(1, sizeof *guard);
    if (!guard) {
        return ica_error_nomem(err, "the blob store");
    }
    guard->ops = (struct ica_blob_store_ops){.put = put,
                                             .sync = sync_all,
                                             .read = read_blob,
                                             .size = size_of,
                                             .locate = (*files)->ops->locate ? locate : NULL,
                                             .list = list,
                                             .remove = remove_blob,
                                             .free_bytes = free_bytes,
                                             .is_down = is_down,
                                             .destroy = destroy};
    guard->base.ops = &guard->ops;
    guard->files = *files;
    guard->markers = markers;
    guard->pool = ica_pool_keep(pool);
    (void)snprintf(guard->markers_path, sizeof guard->markers_path, "%s", markers_path);
    *files = &guard->base;
    return ICA_OK;
}

/* ---- Opening ---- */

#define FILES  "files"
#define MARKER "marker"

bool ica_blobs_are_in_s3(const char *place)
{
    return strncmp(place, "s3://", strlen("s3://")) == 0;
}

/* PLACE/ID/PART */
static enum ica_status write_path(const char *place, const char *id, const char *part,
                                  char path[ICA_MAX_PATH], struct ica_error *err)
{
    const char *slash = place[strlen(place) - 1] == '/' ? "" : "/";
    if (!ica_blobs_are_in_s3(place) && strstr(place, "://")) {
        return ica_error_set(err, ICA_EINVALID,
                             "--blobs takes s3://BUCKET/PREFIX or a folder. The URL of an S3 "
                             "server goes in AWS_ENDPOINT_URL.");
    }
    return snprintf(path, ICA_MAX_PATH, "%s%s%s/%s", place, slash, id, part) < ICA_MAX_PATH
               ? ICA_OK
               : ica_error_set(err, ICA_EINVALID, "The value of --blobs is too long.");
}

static enum ica_status open_part(const char *place, const char *id, const char *part,
                                 struct ica_blob_store **out, struct ica_error *err)
{
    char path[ICA_MAX_PATH];
    *out = NULL;
    enum ica_status status = write_path(place, id, part, path, err);
    return status ? status
                  : (ica_blobs_are_in_s3(place) ? ica_s3_blob_store_open
                                                : ica_blob_folder_open)(out, path, err);
}

/* Check that the --blobs location belongs to this store, and leave the database's marker there. */
static enum ica_status join_location(const struct ica_blobs_request *request, const char *id,
                                     struct ica_blob_store *markers, struct ica_error *err)
{
    char sha256[ICA_SHA256_TEXT_SIZE];
    enum ica_status status = blob_markers_find(markers, request->database, err);
    if (status == ICA_ENOTFOUND) {
        return ica_error_set(err, ICA_EINVALID,
                             "The files of these collections are not in %.200s: --blobs must "
                             "name the place that holds the folder %s.",
                             request->place, id);
    }
    if (status || request->only_inspects) {
        return status;
    }
    status = blob_markers_add(markers, request->database, sha256, err);
    return status == ICA_EDENIED ? ICA_OK : status; /* read-only access needs no marker */
}

static enum ica_status open_location(const struct ica_blobs_request *request, const char *id,
                                     struct ica_blob_store **out, struct ica_error *err)
{
    char path[ICA_MAX_PATH];
    struct ica_blob_store *markers;
    *out = NULL;
    enum ica_status status = open_part(request->place, id, MARKER, &markers, err);
    status = status ? status : join_location(request, id, markers, err);
    status = status ? status : open_part(request->place, id, FILES, out, err);
    status = status ? status : write_path(request->place, id, MARKER, path, err);
    if (!status && ica_blobs_are_in_s3(request->place)) {
        status = ica_s3_blob_store_report_outages(*out, path, err);
    }
    if (!status && request->pool) {
        status = blob_markers_guard(out, markers, path, request->pool, err);
        if (!status) {
            return ICA_OK;
        }
    }
    if (status) {
        ica_blob_store_destroy(*out);
        *out = NULL;
    }
    ica_blob_store_destroy(markers);
    return status;
}

/* The marker is written first, so a recorded id always has one. `id` gets the recorded id, which is
 * another process's if that won the race. */
static enum ica_status claim_location(const struct ica_blobs_request *request,
                                      char id[ICA_RANDOM_ID_SIZE], struct ica_error *err)
{
    char own_id[ICA_RANDOM_ID_SIZE];
    char sha256[ICA_SHA256_TEXT_SIZE];
    struct ica_blob_store *markers = NULL;
    enum ica_status status = ica_random_id(own_id, err);
    status = status ? status : open_part(request->place, own_id, MARKER, &markers, err);
    status = status ? status : blob_markers_add(markers, request->database, sha256, err);
    status = status ? status : ica_sql_record_blob_store(request->database, own_id, err);
    status = status ? status : ica_sql_blob_store_id(request->database, id, err);
    if (!status && strcmp(id, own_id) != 0) {
        (void)markers->ops->remove(markers, sha256, INT64_MAX, NULL);
    }
    ica_blob_store_destroy(markers);
    return status || *id ? status
                         : ica_error_set(err, ICA_EINVALID,
                                         "%.200s already keeps files in its own folder: leave out "
                                         "--blobs, or move them with `collections migrate`.",
                                         request->database->path);
}

static enum ica_status open_own_folder(const struct ica_blobs_request *request, const char *id,
                                       struct ica_blob_store **out, struct ica_error *err)
{
    if (*id) {
        return ica_error_set(err, ICA_EINVALID,
                             "The files of %.200s are kept elsewhere: use --blobs to name the "
                             "place that holds the folder %s.",
                             request->database->path, id);
    }
    /* A default folder would be a different one on each machine. */
    return request->own_folder
               ? ica_blob_folder_open(out, request->own_folder, err)
               : ica_error_set(
                     err, ICA_EINVALID,
                     "With PostgreSQL, --blobs must say where uploaded images are kept: "
                     "s3://BUCKET/PREFIX, or a folder that all servers and workers share.");
}

enum ica_status ica_program_open_blobs(const struct ica_blobs_request *request,
                                       struct ica_blob_store **out, struct ica_error *err)
{
    char id[ICA_RANDOM_ID_SIZE];
    *out = NULL;
    enum ica_status status = ica_sql_blob_store_id(request->database, id, err);
    if (status || !*request->place) {
        return status ? status : open_own_folder(request, id, out, err);
    }
    if (!*id) {
        status = request->only_inspects
                     ? ica_error_set(err, ICA_ENOTFOUND, "%.200s has never been used with --blobs.",
                                     request->database->path)
                     : claim_location(request, id, err);
    }
    return status ? status : open_location(request, id, out, err);
}

enum ica_status ica_program_check_clean_up(const struct ica_blobs_request *request,
                                           struct ica_error *err)
{
    char id[ICA_RANDOM_ID_SIZE];
    char path[ICA_MAX_PATH];
    struct marker own;
    struct ica_blob_store *markers = NULL;
    enum ica_status status = ica_sql_blob_store_id(request->database, id, err);
    status = status ? status : write_path(request->place, id, MARKER, path, err);
    status = status ? status : open_part(request->place, id, MARKER, &markers, err);
    status = status ? status : make_marker(request->database, &own, err);
    status = status ? status : refuse_others(markers, path, &own, err);
    ica_blob_store_destroy(markers);
    return status;
}

enum ica_status ica_program_probe_blobs(const char *place, struct ica_error *err)
{
    static const char text[] = "A probe by image-cluster-ai doctor.\n";
    char id[ICA_RANDOM_ID_SIZE];
    char sha256[ICA_SHA256_TEXT_SIZE];
    struct ica_blob_store *markers;
    ica_unique_id(id);
    enum ica_status status = open_part(place, id, MARKER, &markers, err);
    if (!status) {
        status = markers->ops->put(markers, text, strlen(text), sha256, err);
    }
    if (!status) {
        struct ica_buffer content = {.max_bytes = sizeof text};
        status = markers->ops->read(markers, sha256, &content, err);
        ica_buffer_clear(&content);
        enum ica_status removal =
            markers->ops->remove(markers, sha256, INT64_MAX, status ? NULL : err);
        status = status ? status : removal;
    }
    ica_blob_store_destroy(markers);
    return status;
}
