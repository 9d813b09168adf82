/* SPDX-License-Identifier: Apache-2.0 */
/* Locks the folder of a SQLite store or backup, swaps in a restored copy, and recovers from an
 * interrupted swap. To "seal" a copy is to give its database a checksum and its final name. */
#include "adapters/stores/sqlite/store_folder.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

#include "adapters/stores/sqlite/driver.h"
#include "base/deadline.h"
#include "base/file_io.h"
#include "base/log.h"
#include "base/memory.h"

#define STAGED(name) ICA_STORE_STAGING "/" name
#define PREVIOUS     STAGED("previous")
#define RETRY_MS     20
#define WAIT_S 2.0 /* wait for the lock of a process that is recovering the folder or exiting */
#define CHECKSUM_SIZE (ICA_SHA256_TEXT_SIZE + sizeof "  " ICA_STORE_DATABASE "\n")

static enum ica_status fail(const struct ica_store_folder *folder, const char *name,
                            struct ica_error *err)
{
    return ica_error_prefix_errno(err, errno, "%.200s/%s: ", folder->path, name);
}

static void join(const struct ica_store_folder *folder, const char *name,
                 char out[ICA_MAX_COLLECTION_PATH])
{
    (void)snprintf(out, ICA_MAX_COLLECTION_PATH, "%s/%.60s", folder->path, name);
}

bool ica_store_folder_has(const struct ica_store_folder *folder, const char *name)
{
    struct stat st;
    return folder->fd >= 0 && fstatat(folder->fd, name, &st, AT_SYMLINK_NOFOLLOW) == 0;
}

/* A source that is missing has been moved already. */
static enum ica_status move(const struct ica_store_folder *folder, const char *from, const char *to,
                            struct ica_error *err)
{
    return !ica_store_folder_has(folder, from) || renameat(folder->fd, from, folder->fd, to) == 0
               ? ICA_OK
               : fail(folder, from, err);
}

static enum ica_status sync_file(const struct ica_store_folder *folder, const char *name,
                                 struct ica_error *err)
{
    int fd = openat(folder->fd, name, O_RDONLY | O_CLOEXEC);
    /* Some file systems cannot sync a folder. */
    bool is_synced = fd >= 0 && (fsync(fd) == 0 || errno == EINVAL);
    enum ica_status status = is_synced ? ICA_OK : fail(folder, name, err);
    ica_file_release(fd);
    return status;
}

/* "STEM-2026-01-31-235959", or with a number behind it if that is taken. */
static void unused_name(const struct ica_store_folder *folder, const char *stem, char out[64])
{
    char date[24];
    struct tm fields;
    time_t now = time(NULL);
    (void)strftime(date, sizeof date, "%Y-%m-%d-%H%M%S", localtime_r(&now, &fields));
    (void)snprintf(out, 64, "%.24s-%s", stem, date);
    for (unsigned i = 2; ica_store_folder_has(folder, out); i++) {
        (void)snprintf(out, 64, "%.24s-%s-%u", stem, date, i);
    }
}

/* ---- Checksums ---- */

/* A line in the format of sha256sum. */
static enum ica_status make_checksum(const struct ica_store_folder *folder, const char *name,
                                     char line[CHECKSUM_SIZE], struct ica_error *err)
{
    char path[ICA_MAX_COLLECTION_PATH];
    char hash[ICA_SHA256_TEXT_SIZE] = "";
    join(folder, name, path);
    enum ica_status status = ica_file_hash(path, hash, err);
    (void)snprintf(line, CHECKSUM_SIZE, "%s  " ICA_STORE_DATABASE "\n", hash);
    return status ? ica_error_prefix(err, status, "%.200s: ", path) : ICA_OK;
}

static enum ica_status write_checksum(const struct ica_store_folder *folder, const char *line,
                                      struct ica_error *err)
{
    char path[ICA_MAX_COLLECTION_PATH];
    join(folder, ICA_STORE_CHECKSUM, path);
    enum ica_status status = ica_file_replace(path, line, strlen(line), err);
    return status ? ica_error_prefix(err, status, "%.200s: ", path)
                  : sync_file(folder, ICA_STORE_CHECKSUM, err);
}

/* The order of steps ensures that a checksum never lies beside a different database. */
enum ica_status ica_store_folder_seal(const struct ica_store_folder *folder, struct ica_error *err)
{
    char line[CHECKSUM_SIZE];
    enum ica_status status = make_checksum(folder, ICA_STORE_INCOMPLETE, line, err);
    status = status ? status : sync_file(folder, ICA_STORE_INCOMPLETE, err);
    if (!status && unlinkat(folder->fd, ICA_STORE_CHECKSUM, 0) && errno != ENOENT) {
        status = fail(folder, ICA_STORE_CHECKSUM, err);
    }
    status = status ? status : move(folder, ICA_STORE_INCOMPLETE, ICA_STORE_DATABASE, err);
    status = status ? status : write_checksum(folder, line, err);
    return status ? status : sync_file(folder, ".", err);
}

enum ica_status ica_store_folder_verify(const struct ica_store_folder *folder,
                                        struct ica_error *err)
{
    char path[ICA_MAX_COLLECTION_PATH];
    char line[CHECKSUM_SIZE];
    struct ica_buffer recorded = {.max_bytes = CHECKSUM_SIZE};
    if (!ica_store_folder_has(folder, ICA_STORE_CHECKSUM)) {
        return ICA_OK;
    }
    join(folder, ICA_STORE_CHECKSUM, path);
    enum ica_status status = make_checksum(folder, ICA_STORE_DATABASE, line, err);
    if (!status && (ica_file_read(path, &recorded, NULL) ||
                    strncmp(ica_buffer_text(&recorded), line, ICA_SHA256_TEXT_SIZE - 1) != 0)) {
        status = ica_error_set(err, ICA_ECORRUPT,
                               "%.200s does not match " ICA_STORE_CHECKSUM ": it was damaged or "
                               "changed after the backup.",
                               folder->database);
    }
    ica_buffer_clear(&recorded);
    return status;
}

/* ---- Swapping ---- */

static enum ica_status set_previous_aside(const struct ica_store_folder *folder,
                                          struct ica_error *err)
{
    static const char *const names[] = {
        ICA_STORE_DATABASE, ICA_STORE_LOG, ICA_STORE_LOG_INDEX, ICA_STORE_CHECKSUM, ICA_STORE_FILES,
        /* Responses cached for idempotency keys would refer to data of the replaced store. */
        ICA_STORE_STATE, ICA_STORE_STATE "-wal", ICA_STORE_STATE "-shm"};
    enum ica_status status = mkdirat(folder->fd, PREVIOUS, 0700) == 0 || errno == EEXIST
                                 ? ICA_OK
                                 : fail(folder, PREVIOUS, err);
    for (size_t i = 0; i < ICA_ARRAY_LEN(names) && !status; i++) {
        char target[64];
        (void)snprintf(target, sizeof target, PREVIOUS "/%s", names[i]);
        status = move(folder, names[i], target, err);
    }
    return status;
}

/* Every step can be repeated, and the staged database goes last: as long as it is there, whoever
 * opens the folder next carries on. The staged files show how far the swap has come. */
enum ica_status ica_store_folder_swap(const struct ica_store_folder *folder,
                                      char replaced[ICA_MAX_COLLECTION_PATH], struct ica_error *err)
{
    char name[64];
    enum ica_status status = ICA_OK;
    replaced[0] = 0;
    if (ica_store_folder_has(folder, STAGED(ICA_STORE_FILES))) {
        status = set_previous_aside(folder, err);
        status = status ? status : move(folder, STAGED(ICA_STORE_FILES), ICA_STORE_FILES, err);
    }
    /* PREVIOUS is empty if there was no store. */
    if (!status && unlinkat(folder->fd, PREVIOUS, AT_REMOVEDIR) && errno != ENOENT) {
        unused_name(folder, "replaced", name);
        join(folder, name, replaced);
        status = move(folder, PREVIOUS, name, err);
    }
    (void)unlinkat(folder->fd, STAGED(ICA_STORE_CHECKSUM), 0);
    status = status ? status : sync_file(folder, ".", err);
    status = status ? status : move(folder, STAGED(ICA_STORE_DATABASE), ICA_STORE_DATABASE, err);
    (void)unlinkat(folder->fd, ICA_STORE_STAGING, AT_REMOVEDIR);
    return status ? status : sync_file(folder, ".", err);
}

/* ---- Opening ---- */

/* A backup that was copied over a crashed store lies beside that store's log, which SQLite would
 * apply to it (sqlite.org/howtocorrupt.html, 1.4). */
static enum ica_status set_foreign_log_aside(const struct ica_store_folder *folder,
                                             struct ica_error *err)
{
    char name[64];
    enum ica_status status = ICA_OK;
    if (!ica_store_folder_verify(folder, NULL)) {
        unused_name(folder, "foreign-log", name);
        ica_log(ICA_LOG_WARNING, "collections",
                "%s/" ICA_STORE_LOG
                " belongs to the database that was replaced by a backup; it is kept as %s",
                folder->path, name);
        (void)unlinkat(folder->fd, ICA_STORE_LOG_INDEX, 0);
        status = move(folder, ICA_STORE_LOG, name, err);
    }
    (void)unlinkat(folder->fd, ICA_STORE_CHECKSUM, 0);
    return status;
}

static bool needs_recovery(const struct ica_store_folder *folder)
{
    return ica_store_folder_has(folder, STAGED(ICA_STORE_DATABASE)) ||
           (ica_store_folder_has(folder, ICA_STORE_CHECKSUM) &&
            ica_store_folder_has(folder, ICA_STORE_LOG) && access(folder->path, W_OK) == 0);
}

/* Needs the exclusive lock. */
static enum ica_status recover(const struct ica_store_folder *folder, struct ica_error *err)
{
    char replaced[ICA_MAX_COLLECTION_PATH];
    if (ica_store_folder_has(folder, STAGED(ICA_STORE_DATABASE))) {
        ica_log(ICA_LOG_WARNING, "collections", "finishing an interrupted restore of %s",
                folder->path);
        return ica_store_folder_swap(folder, replaced, err);
    }
    return needs_recovery(folder) ? set_foreign_log_aside(folder, err) : ICA_OK;
}

/* Always succeeds on a file system without locks. */
static bool try_lock(const struct ica_store_folder *folder, int kind)
{
    return flock(folder->fd, kind | LOCK_NB) == 0 || errno != EWOULDBLOCK;
}

static enum ica_status lock_and_recover(const struct ica_store_folder *folder, int kind,
                                        struct ica_error *err)
{
    for (double end_s = ica_now_s() + WAIT_S; ica_now_s() < end_s; (void)sqlite3_sleep(RETRY_MS)) {
        bool is_exclusive = kind == LOCK_EX || needs_recovery(folder);
        if (is_exclusive && !try_lock(folder, LOCK_EX)) {
            continue;
        }
        enum ica_status status = is_exclusive ? recover(folder, err) : ICA_OK;
        if (status || (try_lock(folder, kind) && !needs_recovery(folder))) {
            return status;
        }
    }
    return ica_error_set(err, ICA_EBUSY,
                         kind == LOCK_EX ? "%.200s is in use: stop the server or command that has "
                                           "it open, then try again."
                                         : "%.200s is being replaced by a backup or restore: try "
                                           "again when that has finished.",
                         folder->path);
}

enum ica_status ica_store_folder_open(struct ica_store_folder *folder, const char *path,
                                      enum ica_store_access access, struct ica_error *err)
{
    *folder = (struct ica_store_folder){.fd = -1};
    if (snprintf(folder->path, sizeof folder->path, "%s", path) >= (int)sizeof folder->path) {
        return ica_error_set(err, ICA_EINVALID, "The path %.200s is too long.", path);
    }
    join(folder, ICA_STORE_DATABASE, folder->database);
    join(folder, ICA_STORE_FILES, folder->files);
    join(folder, ICA_STORE_STATE, folder->state);
    if (access != ICA_STORE_INSPECT) {
        ica_file_make_folders(folder->database);
    }
    folder->fd = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (folder->fd < 0 && access == ICA_STORE_REPLACE) {
        (void)(errno == ENOENT && mkdir(path, 0700)); /* errno then says why it cannot be created */
        return fail(folder, "", err);
    }
    if (folder->fd < 0) {
        return ICA_OK; /* opening the database says why */
    }
    enum ica_status status =
        lock_and_recover(folder, access == ICA_STORE_REPLACE ? LOCK_EX : LOCK_SH, err);
    if (!status && access != ICA_STORE_REPLACE &&
        !ica_store_folder_has(folder, ICA_STORE_DATABASE) &&
        ica_store_folder_has(folder, ICA_STORE_INCOMPLETE)) {
        return ica_error_set(err, ICA_ECORRUPT,
                             "%.200s is an incomplete backup: run `image-cluster-ai collections "
                             "backup` again to finish it.",
                             path);
    }
    if (!status && access == ICA_STORE_USE) {
        (void)unlinkat(folder->fd, ICA_STORE_CHECKSUM, 0);
    }
    return status;
}

void ica_store_folder_close(struct ica_store_folder *folder)
{
    if (folder->path[0] && folder->fd >= 0) {
        (void)close(folder->fd);
    }
    *folder = (struct ica_store_folder){.fd = -1};
}

bool ica_store_folder_is_remote(const struct ica_store_folder *folder)
{
    /* statfs(2): NFS, SMB, CIFS, SMB2, 9P, Ceph, AFS, Coda, and FUSE, which sshfs and rclone use */
    static const uint32_t types[] = {0x6969,     0x517B,     0xFF534D42, 0xFE534D42, 0x01021997,
                                     0x00C36400, 0x5346414F, 0x73757245, 0x65735546};
    struct statfs disk;
    bool is_known = folder->fd >= 0 && fstatfs(folder->fd, &disk) == 0;
    for (size_t i = 0; is_known && i < ICA_ARRAY_LEN(types); i++) {
        if ((uint32_t)disk.f_type == types[i]) {
            return true;
        }
    }
    return false;
}
