/* SPDX-License-Identifier: Apache-2.0 */
/* Opens SQLite database files.
 *
 * A database in WAL mode needs files beside it even for reading. On a read-only disk, where they
 * cannot be created, it is opened as immutable (sqlite.org/wal.html#readonly). On a full disk they
 * get space from a reserve file, or else this process locks the database exclusively and keeps the
 * WAL index in memory. */
#include "adapters/stores/sqlite/connection.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "adapters/stores/sqlite/reserve.h"
#include "adapters/stores/sqlite/schema.h"
#include "base/buffer.h"
#include "base/log.h"
#include "base/memory.h"
#include "base/percent_encoding.h"

#define MAX_NAME_BYTES  ((size_t)16 << 10)
#define WAL_INDEX_BYTES ((size_t)64 << 10) /* the first block of the WAL index, plus a margin */
#define EXCLUSIVE_VFS   "unix-excl"

/* What is done with the schema of a database that was just opened. */
typedef enum ica_status schema_step(const struct ica_database *database, struct ica_error *err);

static enum ica_status open_as(struct ica_database *database, const char *name, int flags,
                               const char *vfs, schema_step *begin, struct ica_error *err)
{
    ica_database_close(database);
    int code = ica_sqlite_connect(database, name, flags, vfs);
    (void)sqlite3_busy_timeout(database->handle, ICA_BUSY_TIMEOUT_MS);
    database->is_read_only =
        code == SQLITE_OK && sqlite3_db_readonly(database->handle, "main") == 1;
    return code == SQLITE_OK ? begin(database, err) : ica_database_error(database, err);
}

/* Open as file:PATH?immutable=1, with the path percent-encoded (RFC 3986). */
static enum ica_status open_immutable(struct ica_database *database, schema_step *begin,
                                      struct ica_error *err)
{
    struct ica_buffer name = {.max_bytes = MAX_NAME_BYTES};
    enum ica_status status = ica_buffer_append_text(&name, "file:", err);
    if (!status) {
        status = ica_percent_encode(&name, database->path, true, err);
    }
    if (!status) {
        status = ica_buffer_append_text(&name, "?immutable=1", err);
    }
    if (!status) {
        status = open_as(database, ica_buffer_text(&name), SQLITE_OPEN_READONLY | SQLITE_OPEN_URI,
                         NULL, begin, err);
    }
    ica_buffer_clear(&name);
    return status;
}

static enum ica_status open_on_full_disk(struct ica_database *database, int flags,
                                         schema_step *begin, struct ica_error *err)
{
    enum ica_status status = ica_reserve_release(database->path, WAL_INDEX_BYTES)
                                 ? open_as(database, database->path, flags, NULL, begin, err)
                                 : ICA_EFULL;
    if (status == ICA_EFULL) { /* only a connection that may write gets the exclusive lock */
        status =
            open_as(database, database->path, SQLITE_OPEN_READWRITE, EXCLUSIVE_VFS, begin, err);
    }
    if (status == ICA_EFULL && !ica_schema_recognise(database, NULL)) {
        database->is_read_only = true; /* there is no room to upgrade it */
        status = begin(database, err);
        status = status ? status : ica_database_run(database, "PRAGMA query_only = ON", err);
    }
    return status;
}

static enum ica_status open_with(struct ica_database *database, int flags, schema_step *begin,
                                 struct ica_error *err)
{
    enum ica_status status = open_as(database, database->path, flags, NULL, begin, err);
    if (status == ICA_EFULL && access(database->path, F_OK) == 0) {
        return open_on_full_disk(database, flags, begin, err);
    }
    return status == ICA_EDENIED && access(database->path, R_OK) == 0
               ? open_immutable(database, begin, err)
               : status;
}

/* The database holds previews, places and paths. SQLite gives its log the same mode. Earlier
 * versions left SQLite's default, which is corrected; any other mode is the owner's choice. */
static void make_private(const struct ica_database *database)
{
    static const char *const suffixes[] = {"", "-wal", "-shm"};
    for (size_t i = 0; i < ICA_ARRAY_LEN(suffixes); i++) {
        char path[PATH_MAX];
        struct stat st;
        (void)snprintf(path, sizeof path, "%s%s", database->path, suffixes[i]);
        if (stat(path, &st) == 0 && (st.st_mode & ACCESSPERMS) == 0644 && chmod(path, 0600)) {
            ica_log(ICA_LOG_WARNING, "store",
                    "%.200s is readable by other users, and its permissions cannot be changed",
                    path);
        }
    }
}

enum ica_status ica_database_open(struct ica_database *database, struct ica_error *err)
{
    /* Without a descriptor: closing one would drop the locks that this process has on the file. */
    (void)mknod(database->path, S_IFREG | 0600, 0);
    enum ica_status status =
        open_with(database, SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE, ica_schema_prepare, err);
    if (!status && !database->is_read_only) {
        make_private(database);
    }
    return status;
}

enum ica_status ica_database_open_to_read(struct ica_database *database, struct ica_error *err)
{
    return open_with(database, SQLITE_OPEN_READONLY, ica_schema_recognise, err);
}

enum ica_status ica_database_open_as_newest(struct ica_database *database, struct ica_error *err)
{
    return open_with(database, SQLITE_OPEN_READONLY, ica_schema_accept, err);
}

enum ica_status ica_database_reopen(struct ica_database *database, struct ica_error *err)
{
    return open_with(database, SQLITE_OPEN_READWRITE, ica_schema_accept, err);
}

void ica_database_close(struct ica_database *database)
{
    (void)sqlite3_close(database->handle);
    database->handle = NULL;
}
