/* SPDX-License-Identifier: Apache-2.0 */
/* Copies, links and moves files into a folder. Target names are relative to its descriptor. */
#include "exports/copy_file.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "base/file_io.h"
#include "base/text.h"
#include "exports/file_attributes.h"
#include "support/files/unfinished_file.h"

#define TEMPORARY   ".image-cluster-ai.part" /* one process at a time fills a folder */
#define CHUNK_BYTES (64 * 1024)
#define QUIET_S     5   /* a file that stays unchanged for this long counts as finished */
#define MAX_SKEW_S  120 /* how far a file server's clock may be ahead of ours, or behind */

static enum ica_status copy_bytes(int from, int to, const struct ica_monitor *monitor,
                                  struct ica_error *err)
{
    uint8_t chunk[CHUNK_BYTES];
    enum ica_status status = ICA_OK;
    for (ssize_t got = 1; got > 0 && !status;) {
        if (!ica_monitor_step(monitor, "copying", 0, 0)) { /* a video may take minutes */
            return ica_error_set(err, ICA_ECANCELLED, "The work was cancelled.");
        }
        got = read(from, chunk, sizeof chunk);
        if (got > 0) {
            status = ica_file_write_all(to, chunk, (size_t)got, err);
        } else if (got < 0 && errno == EINTR) {
            got = 1;
        } else if (got < 0) {
            status = ica_error_set_errno(err, errno);
        }
    }
    return status;
}

static int open_source(const char *path, struct stat *st)
{
    int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOCTTY | O_NONBLOCK);
    if (fd >= 0 && fstat(fd, st)) {
        (void)close(fd);
        return -1;
    }
    return fd;
}

enum purpose { TO_COPY, TO_MOVE };

/* Write the content to the temporary file. Some file systems report a full disk only on close().
 *
 * The copy of a public file is created as cp creates it, so that the umask applies. Any other is
 * private until it has the permissions of its original. */
static enum ica_status write_temporary(int from, const struct stat *st, enum purpose purpose,
                                       int folder, const struct ica_monitor *monitor,
                                       struct ica_error *err)
{
    bool is_plain = purpose == TO_COPY && ica_file_is_public(from, st);
    int to = openat(folder, TEMPORARY, O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC,
                    is_plain ? st->st_mode & DEFFILEMODE : S_IRUSR | S_IWUSR);
    if (to < 0) {
        return ica_error_set_errno(err, errno);
    }
    enum ica_status status = copy_bytes(from, to, monitor, err);
    (void)futimens(to, (const struct timespec[]){st->st_atim, st->st_mtim});
    if (!status && purpose == TO_MOVE) {
        status = ica_file_keep_attributes(from, st, to, err);
    } else if (!status && !is_plain) {
        ica_file_keep_permissions(from, st, to);
    }
    if (close(to) && !status) {
        status = ica_error_set_errno(err, errno);
    }
    return status;
}

/* Rename a file unless `to` exists. Returns 0 or an errno value.
 *
 * NFS and the Windows drives of WSL2 lack RENAME_NOREPLACE. There the name is first claimed by a
 * call that fails if it is taken: as a hard link, or else as an empty file, which is then replaced.
 */
static int rename_exclusively(int folder, const char *from, const char *to)
{
    if (renameat2(folder, from, folder, to, RENAME_NOREPLACE) == 0) {
        return 0;
    }
    if (errno != EINVAL && errno != ENOSYS && errno != EOPNOTSUPP) {
        return errno;
    }
    bool is_linked = linkat(folder, from, folder, to, 0) == 0;
    if (!is_linked) {
        int claim = errno == ENOENT
                        ? -1
                        : openat(folder, to, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
        if (claim < 0) {
            return errno;
        }
        (void)close(claim);
    }
    if ((is_linked ? unlinkat(folder, from, 0) : renameat(folder, from, folder, to)) == 0) {
        return 0;
    }
    int failure = errno;
    struct stat st;
    /* A file server may report failure for what it has done; `to` is then the only copy. */
    if (fstatat(folder, from, &st, AT_SYMLINK_NOFOLLOW) == 0) {
        (void)unlinkat(folder, to, 0);
    }
    return failure;
}

static enum ica_status copy(const char *path, enum purpose purpose, int folder, const char *name,
                            const struct ica_monitor *monitor, struct ica_error *err)
{
    struct stat st;
    int from = open_source(path, &st);
    if (from < 0) {
        return ica_error_set_errno(err, errno);
    }
    ica_copy_clean(folder);
    enum ica_status status = write_temporary(from, &st, purpose, folder, monitor, err);
    if (!status) {
        int failure = rename_exclusively(folder, TEMPORARY, name);
        status = failure ? ica_error_set_errno(err, failure) : ICA_OK;
    }
    if (status) {
        ica_copy_clean(folder);
    }
    (void)close(from);
    return status;
}

static enum ica_status link_to(const char *path, int folder, const char *name,
                               struct ica_error *err)
{
    char *target = realpath(path, NULL);
    enum ica_status status = ICA_OK;
    if (!target) {
        status = ica_error_set_errno(err, errno);
    } else if (symlinkat(target, folder, name)) {
        status = errno == EPERM
                     ? ica_error_set(
                           err, ICA_EDENIED,
                           "The target file system does not support symbolic links. Use --copy-to.")
                     : ica_error_set_errno(err, errno);
    }
    free(target);
    return status;
}

enum ica_status ica_copy_file(const char *path, bool link, int folder, const char *name,
                              const struct ica_monitor *monitor, struct ica_error *err)
{
    return link ? link_to(path, folder, name, err)
                : copy(path, TO_COPY, folder, name, monitor, err);
}

static bool is_link_to(const char *path, int folder, const char *name)
{
    char found[PATH_MAX];
    char *target = realpath(path, NULL);
    ssize_t length = readlinkat(folder, name, found, sizeof found);
    bool same = target && length >= 0 && (size_t)length == strlen(target) &&
                memcmp(found, target, (size_t)length) == 0;
    free(target);
    return same;
}

static bool have_same_bytes(int a, int b)
{
    uint8_t chunks[2][CHUNK_BYTES / 2];
    for (;;) {
        ssize_t got = read(a, chunks[0], sizeof chunks[0]);
        for (ssize_t seen = 0; seen < got;) {
            ssize_t more = read(b, chunks[1], (size_t)(got - seen));
            if (more <= 0 || memcmp(chunks[0] + seen, chunks[1], (size_t)more) != 0) {
                return false;
            }
            seen += more;
        }
        if (got <= 0) {
            return got == 0;
        }
    }
}

static bool is_same_file(const char *path, int folder, const char *name)
{
    struct stat wanted;
    struct stat found;
    int from = open_source(path, &wanted);
    int to = openat(folder, name, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NOCTTY | O_NONBLOCK);
    bool same = from >= 0 && to >= 0 && fstat(to, &found) == 0 && S_ISREG(found.st_mode) &&
                found.st_size == wanted.st_size && have_same_bytes(from, to);
    ica_file_release(from);
    ica_file_release(to);
    return same;
}

bool ica_is_copy_of(const char *path, bool link, int folder, const char *name)
{
    return link ? is_link_to(path, folder, name) : is_same_file(path, folder, name);
}

void ica_copy_clean(int folder)
{
    (void)unlinkat(folder, TEMPORARY, 0);
}

/* ---- Moving ---- */

int ica_parent_folder_open(const char *path)
{
    char folder[PATH_MAX];
    (void)snprintf(folder, sizeof folder, "%.*s.", (int)(ica_path_name(path) - path), path);
    return open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
}

/* fsync() the file at `path` and its directory entry. */
static enum ica_status sync_copy(const char *path, struct ica_error *err)
{
    int fd = open(path, O_RDONLY | O_NOFOLLOW | O_CLOEXEC);
    enum ica_status status = fd < 0 || fsync(fd) ? ica_error_set_errno(err, errno) : ICA_OK;
    ica_file_release(fd);
    if (status) {
        return status;
    }
    int folder = ica_parent_folder_open(path);
    status = folder < 0 ? ica_error_set_errno(err, errno) : ica_file_sync(folder, err);
    ica_file_release(folder);
    return status;
}

static enum ica_status refuse_unfinished(struct ica_error *err)
{
    return ica_error_set(err, ICA_EBUSY, "It is still being written.");
}

/* Check that nobody writes to the file, or has since it had that stamp. Where the system cannot
 * tell who has it open, a file that may just have been written is watched for a moment. */
static enum ica_status check_finished(const char *path, const struct ica_file_stamp *stamp,
                                      struct ica_error *err)
{
    enum ica_writer_state state = ica_file_writer_state(path);
    int64_t age_s = time(NULL) - stamp->mtime_ns / 1000000000;
    if (state == ICA_WRITER_UNKNOWN && llabs(age_s) < MAX_SKEW_S) {
        (void)sleep(QUIET_S);
    }
    const struct ica_file_stamp now = ica_file_stamp(path);
    return state == ICA_HAS_WRITER || memcmp(&now, stamp, sizeof now) != 0 ? refuse_unfinished(err)
                                                                           : ICA_OK;
}

/* Whether removing `from` would remove `to` as well, as through a link or a second mount. */
static bool may_be_one_file(const char *from, const char *to)
{
    struct stat a;
    struct stat b;
    char real[2][PATH_MAX];
    return lstat(from, &a) || lstat(to, &b) || !S_ISREG(a.st_mode) || !S_ISREG(b.st_mode) ||
           !realpath(from, real[0]) || !realpath(to, real[1]) || strcmp(real[0], real[1]) == 0 ||
           (a.st_dev == b.st_dev && a.st_ino == b.st_ino && a.st_nlink == 1);
}

enum ica_status ica_move_complete(const char *from, const char *to, struct ica_error *err)
{
    if (may_be_one_file(from, to)) {
        return ica_error_set(err, ICA_EINVALID, "%.300s already exists.", to);
    }
    const struct ica_file_stamp stamp = ica_file_stamp(from);
    enum ica_status status = sync_copy(to, err);
    if (!status) {
        status = is_same_file(from, AT_FDCWD, to) ? check_finished(from, &stamp, err)
                                                  : refuse_unfinished(err);
    }
    return status || unlink(from) == 0 ? status : ica_error_set_errno(err, errno);
}

static enum ica_status move_across(const char *from, const char *to,
                                   const struct ica_monitor *monitor, struct ica_error *err)
{
    int folder = ica_parent_folder_open(to);
    enum ica_status status = folder < 0
                                 ? ica_error_set_errno(err, errno)
                                 : copy(from, TO_MOVE, folder, ica_path_name(to), monitor, err);
    ica_file_release(folder);
    if (status) {
        return status;
    }
    status = ica_move_complete(from, to, err);
    if (status && access(from, F_OK) == 0) { /* otherwise the copy is all that is left */
        (void)unlink(to);
    }
    return status;
}

enum ica_status ica_move_file(const char *from, const char *to, const struct ica_monitor *monitor,
                              struct ica_error *err)
{
    if (ica_file_writer_state(from) == ICA_HAS_WRITER) {
        return refuse_unfinished(err);
    }
    char path[PATH_MAX];
    (void)snprintf(path, sizeof path, "%s", to);
    ica_file_make_folders(path);
    int failure = rename_exclusively(AT_FDCWD, from, to);
    if (failure == EEXIST) {
        return ica_error_set(err, ICA_EINVALID, "%.300s already exists.", to);
    }
    if (failure == EXDEV) {
        return move_across(from, to, monitor, err);
    }
    return failure ? ica_error_set_errno(err, failure) : ICA_OK;
}
