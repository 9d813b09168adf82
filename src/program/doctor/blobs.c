/* SPDX-License-Identifier: Apache-2.0 */
/* Checks the --blobs location, and that it belongs to the store. */
#include "program/blobs.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/stores/sql/blob_tables.h"
#include "adapters/stores/sqlite/collections/collection_schema.h"
#include "adapters/stores/sqlite/connection.h"
#include "program/doctor/checks.h"
#include "support/sql/rows.h"

void ica_check_bucket(const char *url, struct ica_checkup *checkup)
{
    struct ica_error err = {0};
    if (ica_program_probe_blobs(url, &err)) {
        ica_checkup_add(checkup, "blobs", ICA_CHECK_PROBLEM, "%s", err.text);
    } else {
        ica_checkup_add(checkup, "blobs", ICA_CHECK_OK,
                        "%.300s can be written, listed, read and cleaned up", url);
    }
}

struct reference {
    char sha256[ICA_SHA256_TEXT_SIZE];
    bool is_found;
};

static enum ica_status add_reference(void *references, struct ica_statement *row,
                                     struct ica_error *err)
{
    struct reference reference = {0};
    (void)snprintf(reference.sha256, sizeof reference.sha256, "%s", ica_row_text(row, 0));
    return ica_buffer_append(references, &reference, sizeof reference, err);
}

static int compare_hash(const void *sha256, const void *reference)
{
    return strcmp(sha256, ((const struct reference *)reference)->sha256);
}

static enum ica_status mark_found(void *context, const char *sha256, uint64_t size_bytes,
                                  int64_t put_s, struct ica_error *err)
{
    const struct ica_buffer *references = context;
    (void)size_bytes;
    (void)put_s;
    (void)err;
    struct reference *found = bsearch(sha256, references->data, references->size / sizeof *found,
                                      sizeof *found, compare_hash);
    if (found) {
        found->is_found = true;
    }
    return ICA_OK;
}

#define ALL_HASHES(dialect)                                                                        \
    "SELECT DISTINCT hash FROM" ICA_SQL_BLOB_USES(dialect) " WHERE hash <> '' ORDER BY hash"

/* The database is read before the listing, so a concurrent upload never counts as missing. */
static enum ica_status check_references(const struct ica_database *database,
                                        struct ica_blob_store *blobs, struct ica_checkup *checkup,
                                        struct ica_error *err)
{
    const struct ica_sql sql = {
        .text = ica_database_choose(database, ALL_HASHES(SQLITE), ALL_HASHES(POSTGRES))};
    struct ica_buffer buffer = {.max_bytes = SIZE_MAX};
    enum ica_status status = ica_sql_stream(database, &sql, add_reference, &buffer, err);
    const struct reference *references = (const struct reference *)buffer.data;
    const size_t n = buffer.size / sizeof *references;
    status = status || n == 0 ? status : blobs->ops->list(blobs, mark_found, &buffer, err);
    size_t n_missing = 0;
    const char *example = NULL;
    for (size_t i = 0; i < n && !status; i++) {
        if (!references[i].is_found) {
            example = references[i].sha256;
            n_missing++;
        }
    }
    if (example) {
        ica_checkup_add(checkup, "blobs", ICA_CHECK_PROBLEM,
                        "Missing files: %zu of %zu, such as %s. Restore them from a backup.",
                        n_missing, n, example);
    } else if (!status) {
        ica_checkup_add(checkup, "blobs", ICA_CHECK_OK, "all referenced files exist (%zu)", n);
    }
    ica_buffer_clear(&buffer);
    return status;
}

static void check_request(const struct ica_blobs_request *request, struct ica_checkup *checkup)
{
    struct ica_blob_store *blobs;
    struct ica_error err = {0};
    enum ica_status status = ica_program_open_blobs(request, &blobs, &err);
    if (!status && *request->place) {
        status = check_references(request->database, blobs, checkup, &err);
        status = status ? status : ica_program_check_clean_up(request, &err);
    }
    ica_blob_store_destroy(blobs);
    if (status) {
        ica_checkup_add(checkup, "blobs",
                        status == ICA_ENOTFOUND || status == ICA_ECONFLICT ? ICA_CHECK_NOTE
                                                                           : ICA_CHECK_PROBLEM,
                        "%s", err.text);
    }
}

void ica_check_blobs_of_folder(const char *folder, const char *place, struct ica_checkup *checkup)
{
    struct ica_store_folder store;
    struct ica_database database = {
        .path = store.database, .driver = &ica_sqlite_driver, .schema = &ica_collection_schema};
    const struct ica_blobs_request request = {
        .place = place, .own_folder = store.files, .database = &database, .only_inspects = true};
    if (!ica_store_folder_open(&store, folder, ICA_STORE_INSPECT, NULL) &&
        !ica_database_open_to_read(&database, NULL)) {
        check_request(&request, checkup);
    }
    ica_database_close(&database);
    ica_store_folder_close(&store);
}

void ica_check_blobs_of_database(struct ica_sql_pool *pool, const char *place,
                                 struct ica_checkup *checkup)
{
    struct ica_blobs_request request = {.place = place, .only_inspects = true};
    if (!ica_pool_take(pool, ICA_CONNECTION_WRITE, &request.database, NULL)) {
        check_request(&request, checkup);
        (void)ica_pool_give_back(pool, request.database, ICA_OK);
    }
}
