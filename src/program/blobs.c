/* SPDX-License-Identifier: Apache-2.0 */
#include "program/blobs.h"

#include <stdio.h>
#include <string.h>

#include "adapters/stores/blob_folder/blob_folder.h"
#include "adapters/stores/s3/s3_blob_store.h"
#include "adapters/stores/sql/blob_tables.h"
#include "program/blob_markers.h"
#include "program/paths.h"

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
static enum ica_status join_place(const struct ica_blobs_request *request, const char *id,
                                  struct ica_blob_store *markers, struct ica_error *err)
{
    char sha256[ICA_SHA256_TEXT_SIZE];
    enum ica_status status = ica_blob_markers_find(markers, request->database, err);
    if (status == ICA_ENOTFOUND) {
        return ica_error_set(err, ICA_EINVALID,
                             "The files of these collections are not in %.200s: --blobs must "
                             "name the place that holds the folder %s.",
                             request->place, id);
    }
    if (status || request->only_inspects) {
        return status;
    }
    status = ica_blob_markers_add(markers, request->database, sha256, err);
    return status == ICA_EDENIED ? ICA_OK : status; /* read-only access needs no marker */
}

static enum ica_status open_place(const struct ica_blobs_request *request, const char *id,
                                  struct ica_blob_store **out, struct ica_error *err)
{
    char path[ICA_MAX_PATH];
    struct ica_blob_store *markers;
    enum ica_status status = open_part(request->place, id, MARKER, &markers, err);
    status = status ? status : join_place(request, id, markers, err);
    status = status ? status : open_part(request->place, id, FILES, out, err);
    if (!status && ica_blobs_are_in_s3(request->place)) {
        ica_s3_blob_store_report_outages(*out);
    }
    if (!status && request->pool) {
        status = write_path(request->place, id, MARKER, path, err);
        status = status ? status : ica_blob_markers_guard(out, markers, path, request->pool, err);
        if (!status) {
            return ICA_OK;
        }
        ica_blob_store_destroy(*out);
        *out = NULL;
    }
    ica_blob_store_destroy(markers);
    return status;
}

/* The marker is written first, so a recorded id always has one. `id` gets the recorded id, which is
 * another process's if that won the race. */
static enum ica_status claim_place(const struct ica_blobs_request *request,
                                   char id[ICA_RANDOM_ID_SIZE], struct ica_error *err)
{
    char own_id[ICA_RANDOM_ID_SIZE];
    char sha256[ICA_SHA256_TEXT_SIZE];
    struct ica_blob_store *markers;
    ica_random_id(own_id);
    enum ica_status status = open_part(request->place, own_id, MARKER, &markers, err);
    status = status ? status : ica_blob_markers_add(markers, request->database, sha256, err);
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
                     : claim_place(request, id, err);
    }
    return status ? status : open_place(request, id, out, err);
}

enum ica_status ica_program_check_clean_up(const struct ica_blobs_request *request,
                                           struct ica_error *err)
{
    char id[ICA_RANDOM_ID_SIZE];
    char path[ICA_MAX_PATH];
    struct ica_blob_store *markers = NULL;
    enum ica_status status = ica_sql_blob_store_id(request->database, id, err);
    status = status ? status : write_path(request->place, id, MARKER, path, err);
    status = status ? status : open_part(request->place, id, MARKER, &markers, err);
    status = status ? status : ica_blob_markers_check(markers, path, request->database, err);
    ica_blob_store_destroy(markers);
    return status;
}

enum ica_status ica_program_probe_blobs(const char *place, struct ica_error *err)
{
    static const char text[] = "A probe by image-cluster-ai doctor.\n";
    char id[ICA_RANDOM_ID_SIZE];
    char sha256[ICA_SHA256_TEXT_SIZE];
    struct ica_blob_store *markers;
    ica_random_id(id);
    enum ica_status status = open_part(place, id, MARKER, &markers, err);
    if (!status) {
        status = markers->ops->put(markers, text, strlen(text), sha256, err);
    }
    if (!status) {
        struct ica_buffer content;
        ica_buffer_init(&content, sizeof text);
        status = markers->ops->read(markers, sha256, &content, err);
        ica_buffer_clear(&content);
        enum ica_status removal =
            markers->ops->remove(markers, sha256, INT64_MAX, status ? NULL : err);
        status = status ? status : removal;
    }
    ica_blob_store_destroy(markers);
    return status;
}
