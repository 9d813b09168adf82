/* SPDX-License-Identifier: Apache-2.0 */
/* Replaces a damaged search index with an empty one, which later updates refill. The damaged file
 * is renamed, not deleted. */
#include "adapters/stores/sqlite/index/damaged_index.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "adapters/stores/sqlite/connection.h"
#include "adapters/stores/sqlite/index/index_schema.h"
#include "base/byte_order.h"
#include "base/log.h"
#include "domain/image/format.h"
#include "ports/image_index.h"

#define MAX_PATH_BYTES (ICA_MAX_INDEX_PATH + 64)

/* ---- Whether the file is an index ------------------------------------------------------------ */

/* --index may name any of the user's files by mistake, and those must stay in place. The offsets
 * are those of sqlite.org/fileformat.html#the_database_header. */

/* Whether the end of the header is intact and has another program's application id. */
static bool is_foreign(const unsigned char *head)
{
    static const unsigned char reserved[20] = {0};
    uint64_t version = ica_big_endian(head + 96, 4); /* SQLite's version number */
    return memcmp(head + 72, reserved, sizeof reserved) == 0 && version > 3000000 &&
           version < 4000000 && ica_big_endian(head + 68, 4) != ICA_INDEX_APPLICATION;
}

/* Whether the second page begins like a B-tree page. */
static bool has_pages(int file, off_t size)
{
    unsigned char kind = 0;
    return size % ICA_INDEX_PAGE_BYTES == 0 && pread(file, &kind, 1, ICA_INDEX_PAGE_BYTES) == 1 &&
           (kind == 2 || kind == 5 || kind == 10 || kind == 13);
}

static bool is_index(const char *path, int file)
{
    static const char table[] = "CREATE TABLE generations";
    unsigned char page[ICA_INDEX_PAGE_BYTES];
    struct stat st;
    return fstat(file, &st) == 0 && pread(file, page, sizeof page, 0) == sizeof page &&
           !is_foreign(page) &&
           (ica_big_endian(page + 68, 4) == ICA_INDEX_APPLICATION ||
            memmem(page, sizeof page, table, sizeof table - 1) ||
            (has_pages(file, st.st_size) && !ica_is_image_name(path) &&
             !ica_format_unread(path, page, sizeof page)));
}

/* ---- Replacing it ---------------------------------------------------------------------------- */

static bool rename_suffix(const char *path, const char *old_suffix, const char *new_suffix)
{
    char from[MAX_PATH_BYTES];
    char to[MAX_PATH_BYTES];
    (void)snprintf(from, sizeof from, "%s%s", path, old_suffix);
    (void)snprintf(to, sizeof to, "%s%s", path, new_suffix);
    (void)unlink(to); /* An earlier file's log must not stay beside this one. */
    return rename(from, to) == 0;
}

static enum ica_status set_aside(const char *path, struct ica_error *err)
{
    int file = open(path, O_RDWR | O_CLOEXEC);
    if (file < 0) {
        return ica_error_set(err, ICA_EDENIED, "The index %.200s is damaged and read-only.", path);
    }
    bool is_recognised = is_index(path, file);
    (void)close(file);
    if (!is_recognised) {
        return ica_error_set(err, ICA_ECORRUPT, "The index %.200s is damaged or is not an index.",
                             path);
    }
    (void)rename_suffix(path, "-wal", ".damaged-wal");
    (void)rename_suffix(path, "-shm", ".damaged-shm");
    if (!rename_suffix(path, "", ".damaged")) {
        return ica_error_set(err, ICA_EIO, "Cannot replace the damaged index %.200s.", path);
    }
    /* Logged as an error, so that --quiet does not hide the loss. */
    ica_log(ICA_LOG_ERROR, "index",
            "The index was damaged, and was moved to %s.damaged. The new index is empty: each "
            "folder is embedded again at its next search or update, which needs its photos.",
            path);
    return ICA_OK;
}

enum ica_status ica_index_replace_damaged(struct ica_database *database, struct ica_error *err)
{
    /* Other threads may still hold generation ids of the old file, whose counter may be unreadable.
     * Counting on from the time in milliseconds keeps them from writing into a new generation. */
    static const char skip_old_ids[] =
        "INSERT INTO sqlite_sequence (name, seq)"
        " SELECT 'generations', CAST(julianday('now') * 86400000 AS INTEGER)"
        " WHERE NOT EXISTS (SELECT 1 FROM sqlite_sequence)";
    /* If another process has replaced the file already, the one at this path is sound. */
    int is_replaced = 0;
    if (database->handle) {
        (void)sqlite3_file_control(database->handle, "main", SQLITE_FCNTL_HAS_MOVED, &is_replaced);
    }
    ica_database_close(database);
    enum ica_status status = is_replaced ? ICA_OK : set_aside(database->path, err);
    enum ica_status opened = ica_database_open(database, status ? NULL : err);
    status = status ? status : opened;
    return status ? status : ica_database_run(database, skip_old_ids, err);
}
