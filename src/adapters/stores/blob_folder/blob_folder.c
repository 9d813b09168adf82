/* SPDX-License-Identifier: Apache-2.0 */
/* Blobs are stored as FOLDER/ab/abcdef..., sharded over 256 folders. A file is written as .new-*
 * and renamed when complete, so a killed process may leave such files behind. */
#include "adapters/stores/blob_folder/blob_folder.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "base/file_io.h"

#define MAX_PATH    4096
#define MAX_INNER   128 /* length of a path within the store's folder */
#define NEW_FILE    ".new-"
#define ABANDONED_S 86400 /* age at which a temporary file counts as abandoned */
#define NAME_SIZE   (ICA_SHA256_TEXT_SIZE - 1)

struct blob_folder {
    struct ica_blob_store base;
    char path[MAX_PATH - MAX_INNER];
};

static const char *folder_of(struct ica_blob_store *self)
{
    return ((struct blob_folder *)self)->path;
}

static void write_path(struct ica_blob_store *self, const char *sha256, char path[MAX_PATH])
{
    (void)snprintf(path, MAX_PATH, "%s/%.2s/%s", folder_of(self), sha256, sha256);
}

static enum ica_status path_error(struct ica_error *err, int error_number, const char *path)
{
    return ica_error_prefix_errno(err, error_number, "%.200s: ", path);
}

/* Open and lock a blob's folder against other processes and threads, so that a blob is not removed
 * while it is uploaded again. Returns the descriptor, or -1 with errno. */
static int lock_folder(const char *path, char folder[MAX_PATH])
{
    (void)snprintf(folder, MAX_PATH, "%.*s", (int)(strrchr(path, '/') - path), path);
    int fd = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (fd >= 0) {
        (void)flock(fd, LOCK_EX); /* some file systems have no locks */
    }
    return fd;
}

static enum ica_status write_file(const char *folder, const char *path, const void *bytes,
                                  size_t size, struct ica_error *err)
{
    char fresh[MAX_PATH];
    if (snprintf(fresh, sizeof fresh, "%s/" NEW_FILE "XXXXXX", folder) >= (int)sizeof fresh) {
        return ica_error_set(err, ICA_EINVALID, "The path %.200s is too long.", folder);
    }
    int fd = mkostemp(fresh, O_CLOEXEC);
    if (fd < 0) {
        return path_error(err, errno, folder);
    }
    enum ica_status status = ica_file_close(fd, ica_file_write_all(fd, bytes, size, err), err);
    if (!status && rename(fresh, path)) {
        status = path_error(err, errno, path);
    }
    if (status) {
        (void)unlink(fresh);
    }
    return status;
}

/* Whether the file is there with that content. */
static bool has_content(const char *path, const char *sha256)
{
    char found[ICA_SHA256_TEXT_SIZE];
    return !ica_file_hash(path, found, NULL) && strcmp(found, sha256) == 0;
}

static enum ica_status put(struct ica_blob_store *self, const void *bytes, size_t size,
                           char sha256[ICA_SHA256_TEXT_SIZE], struct ica_error *err)
{
    char path[MAX_PATH];
    char folder[MAX_PATH];
    ica_sha256_of(bytes, size, sha256);
    write_path(self, sha256, path);
    ica_file_make_folders(path);
    int fd = lock_folder(path, folder);
    if (fd < 0) {
        return errno == ENOENT
                   ? ica_error_set(err, ICA_EDENIED, "Cannot create the folder %.200s.", folder)
                   : path_error(err, errno, folder);
    }
    /* Touch an existing file to show that it is still needed. */
    enum ica_status status = has_content(path, sha256) && utimensat(AT_FDCWD, path, NULL, 0) == 0
                                 ? ICA_OK
                                 : write_file(folder, path, bytes, size, err);
    (void)close(fd);
    return status;
}

/* Sync the whole file system, because the files are spread over many folders. */
static enum ica_status sync_all(struct ica_blob_store *self, struct ica_error *err)
{
    const char *path = folder_of(self);
    int fd = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    enum ica_status status = fd < 0 || syncfs(fd) ? path_error(err, errno, path) : ICA_OK;
    ica_file_release(fd);
    return status;
}

static enum ica_status read_blob(struct ica_blob_store *self, const char *sha256,
                                 struct ica_buffer *out, struct ica_error *err)
{
    char path[MAX_PATH];
    char found[ICA_SHA256_TEXT_SIZE];
    size_t before = out->size;
    write_path(self, sha256, path);
    enum ica_status status = ica_file_read(path, out, err);
    if (status) {
        return ica_error_prefix(err, status, "%.200s: ", path);
    }
    ica_sha256_of(out->data + before, out->size - before, found);
    return strcmp(found, sha256) == 0
               ? ICA_OK
               : ica_error_set(err, ICA_ECORRUPT, "The file %.200s is damaged.", path);
}

static enum ica_status size_of(struct ica_blob_store *self, const char *sha256,
                               uint64_t *size_bytes, struct ica_error *err)
{
    char path[MAX_PATH];
    struct stat st;
    write_path(self, sha256, path);
    if (stat(path, &st)) {
        return path_error(err, errno, path);
    }
    *size_bytes = (uint64_t)st.st_size;
    return ICA_OK;
}

/* Visit the blobs in one shard, and remove abandoned temporary files. */
static enum ica_status list_folder(const char *folder, ica_visit_blob *visit, void *context,
                                   struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    DIR *directory = opendir(folder);
    struct dirent *entry;
    int folder_fd = directory ? dirfd(directory) : -1;
    while (folder_fd >= 0 && !status && (entry = readdir(directory))) {
        struct stat st;
        if (fstatat(folder_fd, entry->d_name, &st, AT_SYMLINK_NOFOLLOW) || !S_ISREG(st.st_mode)) {
            continue;
        }
        bool is_new = strncmp(entry->d_name, NEW_FILE, strlen(NEW_FILE)) == 0;
        if (is_new && time(NULL) - st.st_mtime > ABANDONED_S) {
            (void)unlinkat(folder_fd, entry->d_name, 0);
        } else if (!is_new && strlen(entry->d_name) == NAME_SIZE) {
            status = visit(context, entry->d_name, (uint64_t)st.st_size, st.st_mtime, err);
        }
    }
    if (directory) {
        (void)closedir(directory);
    }
    return status;
}

static enum ica_status list(struct ica_blob_store *self, ica_visit_blob *visit, void *context,
                            struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (unsigned i = 0; i < 256 && !status; i++) {
        char folder[MAX_PATH];
        (void)snprintf(folder, sizeof folder, "%s/%02x", folder_of(self), i);
        status = list_folder(folder, visit, context, err);
    }
    return status;
}

static enum ica_status remove_blob(struct ica_blob_store *self, const char *sha256, int64_t until_s,
                                   struct ica_error *err)
{
    char path[MAX_PATH];
    char folder[MAX_PATH];
    struct stat st;
    write_path(self, sha256, path);
    int fd = lock_folder(path, folder);
    bool is_old = fd >= 0 && stat(path, &st) == 0 && st.st_mtime <= until_s;
    enum ica_status status = is_old && unlink(path) ? path_error(err, errno, path) : ICA_OK;
    ica_file_release(fd);
    return status;
}

static uint64_t free_bytes(struct ica_blob_store *self)
{
    struct statvfs disk;
    return statvfs(folder_of(self), &disk) ? UINT64_MAX : (uint64_t)disk.f_bavail * disk.f_frsize;
}

static char *locate(struct ica_blob_store *self, const char *sha256)
{
    char path[MAX_PATH];
    write_path(self, sha256, path);
    return strdup(path);
}

static void destroy(struct ica_blob_store *self)
{
    free(self);
}

static const struct ica_blob_store_ops ops = {.put = put,
                                              .sync = sync_all,
                                              .read = read_blob,
                                              .size = size_of,
                                              .locate = locate,
                                              .list = list,
                                              .remove = remove_blob,
                                              .free_bytes = free_bytes,
                                              .destroy = destroy};

enum ica_status ica_blob_folder_open(struct ica_blob_store **out, const char *path,
                                     struct ica_error *err)
{
    *out = NULL;
    if (strlen(path) >= MAX_PATH - MAX_INNER) {
        return ica_error_set(err, ICA_EINVALID, "The path %.200s is too long.", path);
    }
    struct blob_folder *folder = calloc(1, sizeof *folder);
    if (!folder) {
        return ica_error_nomem(err, "the blob store");
    }
    folder->base.ops = &ops;
    (void)snprintf(folder->path, sizeof folder->path, "%s", path);
    *out = &folder->base;
    return ICA_OK;
}
