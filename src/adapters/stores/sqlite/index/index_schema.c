/* SPDX-License-Identifier: Apache-2.0 */
/* The tables of the index. Vectors have their own table, so changed files are detected without
 * reading them. Ids of generations (snapshots of the index) are never reused, so a process that is
 * filling a dropped one cannot write into another. */
#include "adapters/stores/sqlite/index/index_schema.h"

#include "base/memory.h"

/* Pages hold several vectors; their size must be set before the first table is created. The
 * write-ahead log lets searches read during an update, and loses nothing if the process is
 * killed. */
static const char settings[] = "PRAGMA page_size = 16384;"
                               "PRAGMA journal_mode = WAL;"
                               "PRAGMA synchronous = NORMAL;"
                               "PRAGMA foreign_keys = ON;";

/* Migrations, starting from an empty database. Never changed once released: users have files of
 * every version. */
static const struct ica_upgrade upgrades[] = {
    {.version = 1,
     .sql = "CREATE TABLE folders ("
            "  id INTEGER PRIMARY KEY,"
            "  path BLOB NOT NULL UNIQUE);"
            "CREATE TABLE generations ("
            "  id INTEGER PRIMARY KEY AUTOINCREMENT,"
            "  folder INTEGER NOT NULL REFERENCES folders (id) ON DELETE CASCADE,"
            "  model BLOB NOT NULL,"
            "  version BLOB NOT NULL,"
            "  weights_sha256 BLOB NOT NULL,"
            "  dim INTEGER NOT NULL,"
            "  is_current INTEGER NOT NULL CHECK (is_current IN (0, 1)),"
            "  UNIQUE (folder, model, is_current));"
            "CREATE TABLE files ("
            "  id INTEGER PRIMARY KEY,"
            "  generation INTEGER NOT NULL REFERENCES generations (id) ON DELETE CASCADE,"
            "  path BLOB NOT NULL,"
            "  size INTEGER NOT NULL,"
            "  mtime_ns INTEGER NOT NULL,"
            "  reason TEXT,"
            "  UNIQUE (generation, path));"
            "CREATE TABLE vectors ("
            "  file INTEGER PRIMARY KEY REFERENCES files (id) ON DELETE CASCADE,"
            "  vector BLOB NOT NULL);"},

    {.version = 2, .sql = "ALTER TABLE files ADD COLUMN reading INTEGER NOT NULL DEFAULT 1;"},

    {.version = 3, .sql = "ALTER TABLE files ADD COLUMN notes TEXT;"},

    {.version = 4,
     .sql = "ALTER TABLE files ADD COLUMN taken_at TEXT;"
            "ALTER TABLE files ADD COLUMN date_kind INTEGER;"
            "ALTER TABLE files ADD COLUMN latitude REAL;"
            "ALTER TABLE files ADD COLUMN longitude REAL;"
            "ALTER TABLE files ADD COLUMN facts_stamp INTEGER;"},

    {.version = 5,
     .sql = "ALTER TABLE files ADD COLUMN ctime_ns INTEGER NOT NULL DEFAULT 0;"
            "ALTER TABLE files ADD COLUMN inode INTEGER NOT NULL DEFAULT 0;"
            "ALTER TABLE files ADD COLUMN content_hash INTEGER NOT NULL DEFAULT 0;"},
};

static bool compiles(const struct ica_database *database, const char *sql)
{
    return sqlite3_exec(database->handle, sql, NULL, NULL, NULL) == SQLITE_OK;
}

#define VIEW(columns)                                                                              \
    "CREATE TEMP VIEW files AS SELECT *, " columns                                                 \
    "0 AS ctime_ns, 0 AS inode, 0 AS content_hash FROM main.files"
#define NO_FACTS                                                                                   \
    "NULL AS taken_at, NULL AS date_kind, NULL AS latitude, NULL AS longitude, NULL AS "           \
    "facts_stamp, "

/* Let the tables of an older version be read like those of this one: nothing is written. */
static enum ica_status adapt(const struct ica_database *database, struct ica_error *err)
{
    const char *view = VIEW("1 AS reading, NULL AS notes, " NO_FACTS);
    if (compiles(database, "SELECT facts_stamp FROM files LIMIT 0")) {
        view = VIEW("");
    } else if (compiles(database, "SELECT notes FROM files LIMIT 0")) {
        view = VIEW(NO_FACTS);
    } else if (compiles(database, "SELECT reading FROM files LIMIT 0")) {
        view = VIEW("NULL AS notes, " NO_FACTS);
    }
    return ica_database_run(database, view, err);
}

const struct ica_schema ica_index_schema = {
    .what = "index",
    .option = "--index",
    .application = ICA_INDEX_APPLICATION,
    .settings = settings,
    .upgrades = upgrades,
    .n_upgrades = ICA_ARRAY_LEN(upgrades),
    .version = 5,
    .adapt = adapt,
};
