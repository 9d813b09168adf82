/* SPDX-License-Identifier: Apache-2.0 */
#include "program/blob_markers.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/stores/sql/database_identity.h"
#include "program/paths.h"

/* ---- Markers ---- */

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
    struct ica_sha256 hash;
    (void)snprintf(out->text, sizeof out->text, "Image Cluster AI uses these files with %s\n",
                   identity);
    ica_sha256_init(&hash);
    ica_sha256_add(&hash, out->text, strlen(out->text));
    ica_sha256_text(&hash, out->sha256);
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

enum ica_status ica_blob_markers_add(struct ica_blob_store *markers,
                                     const struct ica_database *database,
                                     char sha256[ICA_SHA256_TEXT_SIZE], struct ica_error *err)
{
    struct marker own = {0};
    enum ica_status status = make_marker(database, &own, err);
    memcpy(sha256, own.sha256, sizeof own.sha256);
    return status ? status : put_if_missing(markers, &own, err);
}

enum ica_status ica_blob_markers_find(struct ica_blob_store *markers,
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

enum ica_status ica_blob_markers_check(struct ica_blob_store *markers, const char *markers_path,
                                       const struct ica_database *database, struct ica_error *err)
{
    struct marker own;
    enum ica_status status = make_marker(database, &own, err);
    return status ? status : refuse_others(markers, markers_path, &own, err);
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

enum ica_status ica_blob_markers_guard(struct ica_blob_store **files,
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
