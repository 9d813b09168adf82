/* SPDX-License-Identifier: Apache-2.0 */
#include "program/blobs.h"

#include <stdio.h>
#include <string.h>

#include "adapters/stores/blob_folder/blob_folder.h"
#include "adapters/stores/s3/s3_blob_store.h"
#include "adapters/stores/sql/blob_tables.h"
#include "program/paths.h"

#define FILES  "files"
#define MARKER "marker"

static const char marker_text[] = "The files beside this belong to a store of Image Cluster AI.\n";

bool ica_blobs_are_in_s3(const char *place)
{
    return strncmp(place, "s3://", strlen("s3://")) == 0;
}

/* The blob store at PLACE/ID/PART. */
static enum ica_status open_part(const char *place, const char *id, const char *part,
                                 struct ica_blob_store **out, struct ica_error *err)
{
    char path[ICA_MAX_PATH];
    const char *slash = place[strlen(place) - 1] == '/' ? "" : "/";
    *out = NULL;
    if (!ica_blobs_are_in_s3(place) && strstr(place, "://")) {
        return ica_error_set(err, ICA_EINVALID,
                             "--blobs takes s3://BUCKET/PREFIX or a folder. The URL of an S3 "
                             "server goes in AWS_ENDPOINT_URL.");
    }
    if (snprintf(path, sizeof path, "%s%s%s/%s", place, slash, id, part) >= (int)sizeof path) {
        return ica_error_set(err, ICA_EINVALID, "The value of --blobs is too long.");
    }
    return (ica_blobs_are_in_s3(place) ? ica_s3_blob_store_open : ica_blob_folder_open)(out, path,
                                                                                        err);
}

/* ICA_ENOTFOUND if it is not there. */
static enum ica_status read_marker(struct ica_blob_store *markers, struct ica_error *err)
{
    char sha256[ICA_SHA256_TEXT_SIZE];
    struct ica_sha256 hash;
    struct ica_buffer content;
    ica_sha256_init(&hash);
    ica_sha256_add(&hash, marker_text, strlen(marker_text));
    ica_sha256_text(&hash, sha256);
    ica_buffer_init(&content, sizeof marker_text);
    enum ica_status status = markers->ops->read(markers, sha256, &content, err);
    ica_buffer_clear(&content);
    return status;
}

static enum ica_status check_place(const char *place, const char *id, struct ica_error *err)
{
    struct ica_blob_store *markers;
    enum ica_status status = open_part(place, id, MARKER, &markers, err);
    status = status ? status : read_marker(markers, err);
    ica_blob_store_destroy(markers);
    return status == ICA_ENOTFOUND
               ? ica_error_set(err, ICA_EINVALID,
                               "The files of these collections are not in %.200s: --blobs must "
                               "name the place that holds the folder %s.",
                               place, id)
               : status;
}

/* The marker is written first, so a recorded id always has one. `id` gets the recorded one, which
 * is another process's if that was faster. */
static enum ica_status claim_place(const struct ica_blobs_request *request,
                                   char id[ICA_RANDOM_ID_SIZE], struct ica_error *err)
{
    char own_id[ICA_RANDOM_ID_SIZE];
    char sha256[ICA_SHA256_TEXT_SIZE];
    struct ica_blob_store *markers;
    ica_random_id(own_id);
    enum ica_status status = open_part(request->place, own_id, MARKER, &markers, err);
    if (!status) {
        status = markers->ops->put(markers, marker_text, strlen(marker_text), sha256, err);
    }
    status = status ? status : markers->ops->sync(markers, err);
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
    status = status ? status : check_place(request->place, id, err);
    return status ? status : open_part(request->place, id, FILES, out, err);
}

enum ica_status ica_program_probe_blobs(const char *place, struct ica_error *err)
{
    char id[ICA_RANDOM_ID_SIZE];
    char sha256[ICA_SHA256_TEXT_SIZE];
    struct ica_blob_store *markers;
    ica_random_id(id);
    enum ica_status status = open_part(place, id, MARKER, &markers, err);
    if (!status) {
        status = markers->ops->put(markers, marker_text, strlen(marker_text), sha256, err);
    }
    if (!status) {
        status = read_marker(markers, err);
        enum ica_status removal =
            markers->ops->remove(markers, sha256, INT64_MAX, status ? NULL : err);
        status = status ? status : removal;
    }
    ica_blob_store_destroy(markers);
    return status;
}
