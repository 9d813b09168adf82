/* SPDX-License-Identifier: Apache-2.0 */
/* The place that --blobs names, and whether it is the store's. */
#include "program/blobs.h"

#include "adapters/stores/sqlite/collections/collection_schema.h"
#include "adapters/stores/sqlite/connection.h"
#include "program/doctor/checks.h"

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

static void check_request(const struct ica_blobs_request *request, struct ica_checkup *checkup)
{
    struct ica_blob_store *blobs;
    struct ica_error err = {0};
    enum ica_status status = ica_program_open_blobs(request, &blobs, &err);
    ica_blob_store_destroy(blobs);
    if (status) {
        ica_checkup_add(checkup, "blobs",
                        status == ICA_ENOTFOUND ? ICA_CHECK_NOTE : ICA_CHECK_PROBLEM, "%s",
                        err.text);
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
