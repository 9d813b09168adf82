/* SPDX-License-Identifier: Apache-2.0 */
/* Whole files in and out. */
#include "base/file_io.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/locations.h"
#include "base/locked_files.h"
#include "base/memory.h"
#include "base/random_id.h"

#define CHUNK_BYTES (64 * 1024)

#define MAX_PREFETCH_BYTES  (32 << 20)
#define PREFETCH_STEP_BYTES (128 << 10) /* Linux cuts each hint to the device's read-ahead size */

static enum ica_status status_from_errno(int error_number)
{
    switch (error_number) {
    case 0:
        return ICA_OK;
    case ENOENT:
    case ENOTDIR:
    case ELOOP:
    case ENAMETOOLONG: /* nothing is called so */
        return ICA_ENOTFOUND;
    case EACCES:
    case EPERM:
    case EROFS:
        return ICA_EDENIED;
    case ENOSPC:
    case EDQUOT:
        return ICA_EFULL;
    case ENOMEM:
        return ICA_ENOMEM;
    default:
        return ICA_EIO;
    }
}

enum ica_status ica_error_set_errno(struct ica_error *err, int error_number)
{
    char text[128];
    return ica_error_set(err, status_from_errno(error_number), "%s.",
                         strerror_r(error_number, text, sizeof text));
}

enum ica_status ica_error_prefix_errno(struct ica_error *err, int error_number, const char *format,
                                       ...)
{
    char prefix[ICA_MAX_ERROR_TEXT];
    va_list args;
    va_start(args, format);
    (void)vsnprintf(prefix, sizeof prefix, format, args);
    va_end(args);
    return ica_error_prefix(err, ica_error_set_errno(err, error_number), "%s", prefix);
}

/* O_NONBLOCK: a named pipe must not make us wait. */
enum ica_status ica_file_open(const char *path, int *fd, uint64_t *size, struct ica_error *err)
{
    struct stat facts;
    if (stat(path, &facts) == 0 && ica_is_locked_file(&facts)) {
        *fd = -1;
        return ica_error_set(err, ICA_EINVALID,
                             "The file is a database that this program has open.");
    }
    *fd = open(path, O_RDONLY | O_CLOEXEC | O_NOCTTY | O_NONBLOCK);
    if (*fd < 0) {
        return ica_error_set_errno(err, errno);
    }
    if (fstat(*fd, &facts)) {
        return ica_error_set_errno(err, errno);
    }
    if (!S_ISREG(facts.st_mode)) {
        return ica_error_set(err, ICA_EINVALID, "Not a regular file.");
    }
    *size = (uint64_t)facts.st_size;
    return ICA_OK;
}

/* Append up to `limit` bytes, or what there is. */
static enum ica_status read_bytes(int fd, uint64_t limit, struct ica_buffer *out,
                                  struct ica_error *err)
{
    uint8_t chunk[CHUNK_BYTES];
    while (limit > 0) {
        size_t wanted = limit < sizeof chunk ? (size_t)limit : sizeof chunk;
        ssize_t got = read(fd, chunk, wanted);
        if (got < 0 && errno == EINTR) {
            continue;
        }
        if (got < 0) {
            return ica_error_set_errno(err, errno);
        }
        enum ica_status status = ica_buffer_append(out, chunk, (size_t)got, err);
        if (status || got == 0) {
            return status;
        }
        limit -= (uint64_t)got;
    }
    return ICA_OK;
}

void ica_file_release(int fd)
{
    if (fd >= 0) {
        (void)close(fd);
    }
}

enum ica_status ica_file_read_open(int fd, uint64_t size, size_t head_size, struct ica_buffer *out,
                                   struct ica_error *err)
{
    if (head_size > 0) {
        return read_bytes(fd, head_size, out, err);
    }
    if (size > out->max_bytes - out->size) {
        return ica_error_set(err, ICA_ETOOLARGE,
                             "The file has %llu bytes, more than the limit of %zu.",
                             (unsigned long long)size, out->max_bytes);
    }
    enum ica_status status = ica_buffer_reserve(out, (size_t)size, err);
    /* No limit but the buffer's: the file may grow meanwhile, or say 0 as those of /proc do. */
    return status ? status : read_bytes(fd, UINT64_MAX, out, err);
}

enum ica_status ica_file_read(const char *path, struct ica_buffer *out, struct ica_error *err)
{
    int fd;
    uint64_t size = 0;
    enum ica_status status = ica_file_open(path, &fd, &size, err);
    status = status ? status : ica_file_read_open(fd, size, 0, out, err);
    ica_file_release(fd);
    return status;
}

enum ica_status ica_file_read_head(const char *path, size_t size, struct ica_buffer *out,
                                   struct ica_error *err)
{
    int fd;
    uint64_t file_size;
    enum ica_status status = ica_file_open(path, &fd, &file_size, err);
    if (!status) {
        status = read_bytes(fd, size, out, err);
    }
    ica_file_release(fd);
    return status;
}

void ica_file_prefetch(const char *path)
{
    int fd;
    uint64_t size = 0;
    if (ica_file_open(path, &fd, &size, NULL) == ICA_OK) {
        for (uint64_t at = 0; at < size && at < MAX_PREFETCH_BYTES; at += PREFETCH_STEP_BYTES) {
            (void)posix_fadvise(fd, (off_t)at, PREFETCH_STEP_BYTES, POSIX_FADV_WILLNEED);
        }
    }
    ica_file_release(fd);
}

static enum ica_status hash_bytes(int fd, struct ica_sha256 *hash, struct ica_error *err)
{
    uint8_t chunk[CHUNK_BYTES];
    for (;;) {
        ssize_t got = read(fd, chunk, sizeof chunk);
        if (got == 0) {
            return ICA_OK;
        }
        if (got > 0) {
            ica_sha256_add(hash, chunk, (size_t)got);
        } else if (errno != EINTR) {
            return ica_error_set_errno(err, errno);
        }
    }
}

#define N_SAMPLES 16

enum ica_status ica_file_fingerprint(int fd, uint64_t size, char text[ICA_SHA256_TEXT_SIZE],
                                     struct ica_error *err)
{
    uint8_t chunk[ICA_FINGERPRINT_BYTES / N_SAMPLES];
    bool is_sampled = size > ICA_FINGERPRINT_BYTES;
    struct ica_sha256 hash;
    ica_sha256_init(&hash);
    ica_sha256_add(&hash, &size, is_sampled ? sizeof size : 0);
    for (uint64_t i = 0; i < N_SAMPLES; i++) {
        uint64_t at = is_sampled ? (size - sizeof chunk) * i / (N_SAMPLES - 1) : i * sizeof chunk;
        ssize_t got = pread(fd, chunk, sizeof chunk, (off_t)at);
        if (got < 0) {
            return ica_error_set_errno(err, errno);
        }
        ica_sha256_add(&hash, chunk, (size_t)got);
    }
    ica_sha256_text(&hash, text);
    return ICA_OK;
}

bool ica_files_have_same_bytes(const char *a, const char *b)
{
    char hashes[2][ICA_SHA256_TEXT_SIZE];
    return !ica_file_hash(a, hashes[0], NULL) && !ica_file_hash(b, hashes[1], NULL) &&
           strcmp(hashes[0], hashes[1]) == 0;
}

static int64_t nanoseconds(struct timespec time)
{
    return (int64_t)((uint64_t)time.tv_sec * 1000000000U + (uint64_t)time.tv_nsec);
}

struct ica_file_stamp ica_file_stamp(const char *path)
{
    struct stat facts;
    if (stat(path, &facts) != 0) {
        return (struct ica_file_stamp){0};
    }
    return (struct ica_file_stamp){facts.st_ino, (uint64_t)facts.st_size,
                                   nanoseconds(facts.st_mtim), nanoseconds(facts.st_ctim)};
}

enum ica_status ica_file_hash(const char *path, char text[ICA_SHA256_TEXT_SIZE],
                              struct ica_error *err)
{
    int fd;
    uint64_t size = 0;
    struct ica_sha256 hash;
    ica_sha256_init(&hash);
    enum ica_status status = ica_file_open(path, &fd, &size, err);
    status = status ? status : hash_bytes(fd, &hash, err);
    ica_sha256_text(&hash, text);
    ica_file_release(fd);
    return status;
}

enum ica_status ica_file_write_all(int fd, const void *bytes, size_t size, struct ica_error *err)
{
    const uint8_t *next = bytes;
    while (size > 0) {
        ssize_t written = write(fd, next, size);
        if (written < 0 && errno == EINTR) {
            continue;
        }
        if (written < 0) {
            return ica_error_set_errno(err, errno);
        }
        next += written;
        size -= (size_t)written;
    }
    return ICA_OK;
}

enum ica_status ica_file_close(int fd, enum ica_status status, struct ica_error *err)
{
    return close(fd) && !status ? ica_error_set_errno(err, errno) : status;
}

enum ica_status ica_file_sync(int fd, struct ica_error *err)
{
    return fsync(fd) && errno != EINVAL && errno != ENOTSUP ? ica_error_set_errno(err, errno)
                                                            : ICA_OK;
}

/* Unlike mkstemp(), this lets the kernel apply the umask, which threads cannot read safely. */
static int create_beside(const char *path, mode_t mode, char temporary[PATH_MAX])
{
    int fd;
    do {
        char id[ICA_RANDOM_ID_SIZE];
        ica_unique_id(id);
        if (snprintf(temporary, PATH_MAX, "%s.%.6s", path, id) >= PATH_MAX) {
            errno = ENAMETOOLONG;
            return -1;
        }
        fd = open(temporary, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode);
    } while (fd < 0 && errno == EEXIST);
    return fd;
}

static enum ica_status replace(const char *path, bool is_private, const void *bytes, size_t size,
                               struct ica_error *err)
{
    char temporary[PATH_MAX];
    int fd = create_beside(path, is_private ? 0600 : 0666, temporary);
    if (fd < 0) {
        return ica_error_set_errno(err, errno);
    }
    enum ica_status status = ica_file_write_all(fd, bytes, size, err);
    /* Old contents go only once the new ones are on disk. An export of new files need not wait. */
    if (!status && (is_private || access(path, F_OK) == 0)) {
        status = ica_file_sync(fd, err);
    }
    status = ica_file_close(fd, status, err);
    if (!status && rename(temporary, path)) {
        status = ica_error_set_errno(err, errno);
    }
    if (status) {
        (void)unlink(temporary);
    }
    return status;
}

enum ica_status ica_file_replace(const char *path, const void *bytes, size_t size,
                                 struct ica_error *err)
{
    return replace(path, false, bytes, size, err);
}

enum ica_status ica_file_replace_private(const char *path, const void *bytes, size_t size,
                                         struct ica_error *err)
{
    return replace(path, true, bytes, size, err);
}

char *ica_file_path(const char *folder, const char *name)
{
    char *path = NULL;
    return asprintf(&path, "%s/%s", folder, name) < 0 ? NULL : path;
}

bool ica_file_make_folder(const char *path)
{
    return mkdir(path, ica_user_folder_mode(path)) == 0 || errno == EEXIST;
}

void ica_file_make_folders(char *path)
{
    mode_t mode = ica_user_folder_mode(path);
    for (char *slash = strchr(path + 1, '/'); slash; slash = strchr(slash + 1, '/')) {
        *slash = 0;
        (void)mkdir(path, mode);
        *slash = '/';
    }
}

bool ica_path_is_folder(const char *path)
{
    struct stat st;
    return stat(path, &st) == 0 && S_ISDIR(st.st_mode);
}

bool ica_path_exists(const char *path)
{
    struct stat st;
    return lstat(path, &st) == 0 || errno != ENOENT;
}

bool ica_file_has_hash(const char *path, const char *sha256)
{
    char found[ICA_SHA256_TEXT_SIZE];
    return !ica_file_hash(path, found, NULL) && strcmp(found, sha256) == 0;
}

bool ica_path_is_link(const char *path)
{
    struct stat st;
    return lstat(path, &st) == 0 && S_ISLNK(st.st_mode);
}

void ica_read_ahead_advance(struct ica_read_ahead *ahead, size_t i, size_t n)
{
    size_t end = i > ahead->end ? i + 1 : ica_size_min(i + 1 + ICA_READ_AHEAD_FILES, n);
    ahead->begin = ahead->end > i ? ahead->end : i + 1;
    ahead->end = end;
}
