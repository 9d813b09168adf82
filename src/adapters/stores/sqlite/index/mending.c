/* SPDX-License-Identifier: Apache-2.0 */
/* Recovers a damaged index by copying its rows to a new database by row id, so that an unreadable
 * page loses only its own rows. An overwritten file header is rebuilt first: it is the same in all
 * indexes except for two numbers (sqlite.org/fileformat.html#the_database_header). */
#include "adapters/stores/sqlite/index/mending.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "adapters/stores/sqlite/connection.h"
#include "adapters/stores/sqlite/index/index_schema.h"
#include "base/log.h"
#include "base/memory.h"
#include "domain/vectors/dot.h"
#include "ports/image_index.h"

#define AREA       "index"
#define HEAD_BYTES 100
#define MAX_ROW    ((sqlite3_int64)1 << 40) /* upper bound on row ids */
/* Each step through damaged rows is 1/CAUTION of the distance skipped so far. */
#define CAUTION        64
#define MAX_PATH_BYTES (ICA_MAX_INDEX_PATH + 64)

/* ---- Whether the file is an index ------------------------------------------------------------ */

static unsigned read_32(const unsigned char *bytes)
{
    return (unsigned)bytes[0] << 24 | (unsigned)bytes[1] << 16 | (unsigned)bytes[2] << 8 | bytes[3];
}

/* Whether the end of the header is intact and has another program's application id. */
static bool is_of_another(const unsigned char *head)
{
    static const unsigned char reserved[20] = {0};
    unsigned version = read_32(head + 96); /* SQLite's version number */
    return memcmp(head + 72, reserved, sizeof reserved) == 0 && version > 3000000 &&
           version < 4000000 && read_32(head + 68) != ICA_INDEX_APPLICATION;
}

/* Whether the second page begins like a B-tree page. */
static bool has_pages(int file, off_t size)
{
    unsigned char kind = 0;
    return size % ICA_INDEX_PAGE_BYTES == 0 && pread(file, &kind, 1, ICA_INDEX_PAGE_BYTES) == 1 &&
           (kind == 2 || kind == 5 || kind == 10 || kind == 13);
}

static bool is_index(int file)
{
    static const char table[] = "CREATE TABLE generations";
    unsigned char page[ICA_INDEX_PAGE_BYTES];
    struct stat facts;
    return fstat(file, &facts) == 0 && pread(file, page, sizeof page, 0) == sizeof page &&
           !is_of_another(page) &&
           (read_32(page + 68) == ICA_INDEX_APPLICATION ||
            memmem(page, sizeof page, table, sizeof table - 1) || has_pages(file, facts.st_size));
}

/* ---- Copying readable rows ------------------------------------------------------------------- */

static void put_32(unsigned char *bytes, unsigned number)
{
    for (int i = 0; i < 4; i++) {
        bytes[i] = (unsigned char)(number >> (24 - 8 * i));
    }
}

static void write_head(int file)
{
    struct stat facts;
    unsigned char head[HEAD_BYTES] = "SQLite format 3";
    static const unsigned char sizes[] = {ICA_INDEX_PAGE_BYTES >> 8, 0, 2, 2, 0, 64, 32, 32};
    memcpy(head + 16, sizes, sizeof sizes);
    put_32(head + 24, 1); /* change counter, which validates the page count */
    put_32(head + 28, fstat(file, &facts) ? 0 : (unsigned)(facts.st_size / ICA_INDEX_PAGE_BYTES));
    put_32(head + 40, 1); /* schema cookie */
    put_32(head + 44, 4); /* schema format */
    put_32(head + 56, 1); /* texts are UTF-8 */
    put_32(head + 92, 1);
    put_32(head + 96, SQLITE_VERSION_NUMBER);
    (void)!pwrite(file, head, sizeof head, 0);
}

/* SQL function: whether a blob is a unit vector of floats, or all zero. */
static void is_vector(sqlite3_context *context, int n, sqlite3_value **values)
{
    (void)n;
    const void *bytes = sqlite3_value_blob(values[0]);
    size_t n_bytes = (size_t)sqlite3_value_bytes(values[0]);
    float *vector = bytes && n_bytes % sizeof(float) == 0 ? malloc(n_bytes) : NULL;
    bool good = false;
    if (vector) {
        memcpy(vector, bytes, n_bytes); /* SQLite's buffer may be unaligned */
        good = ica_is_unit_length(vector, n_bytes / sizeof(float));
    }
    free(vector);
    sqlite3_result_int(context, good);
}

/* Statements that copy each table, referenced tables first. A text counts as intact if it has no 0
 * byte and a plausible length. */
#define IS_TEXT(value) "length(" value ") BETWEEN 1 AND 4095 AND instr(" value ", x'00') = 0"

static const struct table {
    const char *read;
    const char *write;
} tables[] = {
    {"SELECT id, path FROM folders WHERE id > ?1 ORDER BY id",
     "INSERT OR IGNORE INTO folders (id, path) SELECT ?1, ?2 WHERE " IS_TEXT("?2")},
    {"SELECT id, folder, model, version, weights_sha256, dim, is_current FROM generations"
     " WHERE id > ?1 ORDER BY id",
     "INSERT OR IGNORE INTO generations"
     " (id, folder, model, version, weights_sha256, dim, is_current)"
     " SELECT ?1, ?2, ?3, ?4, ?5, ?6, ?7 WHERE " IS_TEXT("?3") " AND " IS_TEXT("?4") " AND ?6 > 0"},
    {"SELECT id, generation, path, size, mtime_ns, reason, reading, notes,"
     "  taken_at, date_kind, latitude, longitude, facts_stamp FROM files"
     " WHERE id > ?1 ORDER BY id",
     "INSERT OR IGNORE INTO files (id, generation, path, size, mtime_ns, reason, reading, notes,"
     "  taken_at, date_kind, latitude, longitude, facts_stamp)"
     " SELECT ?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12, ?13 WHERE " IS_TEXT("?3")},
    {"SELECT file, vector FROM vectors WHERE file > ?1 ORDER BY file",
     "INSERT OR IGNORE INTO vectors (file, vector) SELECT ?1, ?2 FROM files"
     " JOIN generations ON generation = generations.id"
     " WHERE files.id = ?1 AND length(?2) = 4 * dim AND is_vector(?2)"},
};

/* Returns false if the copy runs out of space. */
static bool copy_row(sqlite3_stmt *from, sqlite3_stmt *to)
{
    for (int i = 0; i < sqlite3_column_count(from); i++) {
        (void)sqlite3_bind_value(to, i + 1, sqlite3_column_value(from, i));
    }
    int code = sqlite3_step(to);
    (void)sqlite3_reset(to);
    return code != SQLITE_FULL && code != SQLITE_IOERR && code != SQLITE_NOMEM;
}

/* Skips unreadable rows in growing steps, so a few good rows after a long damaged range may be lost
 * too. */
static bool copy_rows(sqlite3_stmt *from, sqlite3_stmt *to)
{
    sqlite3_int64 last = 0;
    sqlite3_int64 n_skipped = 0;
    bool good = true;
    int code = SQLITE_ERROR;
    while (good && code != SQLITE_DONE && last < MAX_ROW) {
        if (code != SQLITE_ROW) {
            (void)sqlite3_reset(from);
            (void)sqlite3_bind_int64(from, 1, last);
        }
        code = sqlite3_step(from);
        if (code == SQLITE_ROW) {
            last = sqlite3_column_int64(from, 0);
            good = copy_row(from, to);
            n_skipped = 0;
        } else {
            sqlite3_int64 step = 1 + n_skipped / CAUTION;
            last += step;
            n_skipped += step;
        }
    }
    return good;
}

static bool copy_table(sqlite3 *damaged, sqlite3 *fresh, const struct table *table)
{
    sqlite3_stmt *from = NULL;
    sqlite3_stmt *to = NULL;
    (void)sqlite3_prepare_v2(damaged, table->read, -1, &from, NULL);
    (void)sqlite3_prepare_v2(fresh, table->write, -1, &to, NULL);
    bool good = !from || !to || copy_rows(from, to); /* the table may be lost as a whole */
    (void)sqlite3_finalize(from);
    (void)sqlite3_finalize(to);
    return good;
}

static bool is_readable(sqlite3 *damaged)
{
    return sqlite3_exec(damaged, "SELECT count(*) FROM sqlite_master", NULL, NULL, NULL) ==
           SQLITE_OK;
}

/* Copy the intact rows. The next update treats files with neither a vector nor an error as new. */
static enum ica_status copy_all(sqlite3 *damaged, const struct ica_database *fresh,
                                struct ica_error *err)
{
    const struct ica_database old = {.handle = damaged,
                                     .path = fresh->path,
                                     .driver = &ica_sqlite_driver,
                                     .schema = &ica_index_schema};
    static const char incomplete[] = "DELETE FROM files WHERE reason IS NULL"
                                     " AND id NOT IN (SELECT file FROM vectors)";
    bool good =
        sqlite3_create_function(fresh->handle, "is_vector", 1, SQLITE_UTF8 | SQLITE_DETERMINISTIC,
                                NULL, is_vector, NULL, NULL) == SQLITE_OK;
    enum ica_status status = ica_database_begin(fresh, err);
    if (status) {
        return status;
    }
    (void)!ica_index_adapt(&old, NULL);
    for (size_t i = 0; i < ICA_ARRAY_LEN(tables) && good; i++) {
        good = copy_table(damaged, fresh->handle, &tables[i]);
    }
    status = good ? ica_database_run(fresh, incomplete, err) : ica_database_error(fresh, err);
    return ica_database_end(fresh, status, err);
}

static enum ica_status salvage(struct ica_database *fresh, const char *path, int file,
                               struct ica_error *err)
{
    sqlite3 *damaged = NULL;
    enum ica_status status = ica_database_open(fresh, err);
    for (int i = 0; i < 2 && !status; i++) {
        if (sqlite3_open_v2(path, &damaged, SQLITE_OPEN_READONLY, NULL) == SQLITE_OK &&
            is_readable(damaged)) {
            status = copy_all(damaged, fresh, err);
            break;
        }
        (void)sqlite3_close(damaged);
        damaged = NULL;
        write_head(file);
    }
    (void)sqlite3_close(damaged);
    return status;
}

/* ---- The files ------------------------------------------------------------------------------- */

static void name_file(char *out, const char *path, const char *ending)
{
    (void)snprintf(out, MAX_PATH_BYTES, "%s%s", path, ending);
}

/* A write-ahead log must move together with its database file. */
static enum ica_status swap(const char *path, const char *fresh, struct ica_error *err)
{
    char from[MAX_PATH_BYTES];
    char to[MAX_PATH_BYTES];
    name_file(to, path, ".damaged-wal");
    name_file(from, path, "-wal");
    (void)unlink(to);
    (void)rename(from, to);
    name_file(from, path, "-shm");
    (void)unlink(from);
    name_file(to, path, ".damaged");
    if (rename(path, to) || rename(fresh, path)) {
        return ica_error_set(err, ICA_EIO, "Cannot replace the damaged index %.200s.", path);
    }
    ica_log(ICA_LOG_WARNING, AREA,
            "The index %s was damaged: readable entries were recovered, and the rest will be "
            "embedded again. The damaged file was moved to %s.",
            path, to);
    return ICA_OK;
}

enum ica_status ica_index_mend(struct ica_database *database, struct ica_error *err)
{
    char name[MAX_PATH_BYTES];
    char ending[32];
    /* Another process may be doing the same. */
    (void)snprintf(ending, sizeof ending, ".new-%ld", (long)getpid());
    name_file(name, database->path, ending);
    int file = open(database->path, O_RDWR | O_CLOEXEC);
    if (file < 0 || !is_index(file)) {
        enum ica_status status = file < 0 ? ICA_EDENIED : ICA_ECORRUPT;
        (void)(file < 0 || close(file));
        return ica_error_set(err, status, "The index %.200s is damaged%s.", database->path,
                             file < 0 ? " and read-only" : " or is not an index");
    }
    struct ica_database fresh = {
        .path = name, .driver = &ica_sqlite_driver, .schema = &ica_index_schema};
    enum ica_status status = salvage(&fresh, database->path, file, err);
    ica_database_close(&fresh);
    ica_database_close(database);
    (void)close(file);
    if (!status) {
        status = swap(database->path, name, err);
    }
    (void)unlink(name);
    struct ica_error reopening = {0};
    enum ica_status opened = ica_database_open(database, &reopening);
    return status ? status : opened ? ica_error_set(err, opened, "%s", reopening.text) : ICA_OK;
}
