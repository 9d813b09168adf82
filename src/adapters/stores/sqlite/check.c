/* SPDX-License-Identifier: Apache-2.0 */
/* Runs SQLite's integrity check on the search index or the database of collections. */
#include "adapters/stores/sqlite/check.h"

#include <stdint.h>
#include <string.h>

#include "adapters/stores/sqlite/collections/collection_schema.h"
#include "adapters/stores/sqlite/connection.h"
#include "adapters/stores/sqlite/index/index_schema.h"
#include "support/sql/rows.h"

/* SQLite returns "ok" or the first problem. */
static enum ica_status check_integrity(const struct ica_database *database, const char *remedy,
                                       struct ica_error *err)
{
    char answer[8];
    enum ica_status status =
        ica_sql_text(database, ICA_PLAIN_SQL("PRAGMA quick_check(1)"), answer, sizeof answer, err);
    return status || strcmp(answer, "ok") == 0
               ? status
               : ica_error_set(err, ICA_ECORRUPT, "The %s %.200s is damaged: %s.",
                               database->schema->what, database->path, remedy);
}

static enum ica_status check(const struct ica_schema *schema, const char *path, const char *remedy,
                             struct ica_error *err)
{
    struct ica_database database = {
        .path = (char *)(uintptr_t)path, .driver = &ica_sqlite_driver, .schema = schema};
    enum ica_status status = ica_database_open_to_read(&database, err);
    if (!status) {
        status = check_integrity(&database, remedy, err);
    }
    ica_database_close(&database);
    return status;
}

enum ica_status ica_sqlite_check_index(const char *path, struct ica_error *err)
{
    return check(&ica_index_schema, path,
                 "run `image-cluster-ai index update DIR` to recover what is readable", err);
}

enum ica_status ica_sqlite_check_collections(const char *path, struct ica_error *err)
{
    return check(&ica_collection_schema, path,
                 "run `image-cluster-ai collections restore DIR` to restore a backup", err);
}
