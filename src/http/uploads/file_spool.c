/* SPDX-License-Identifier: Apache-2.0 */
/* The files of a request on disk. */
#include "http/uploads/file_spool.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "application/runs/cluster_images.h"
#include "base/file_io.h"
#include "base/memory.h"

static enum ica_status read_file(struct ica_file_source *self, size_t file,
                                 struct ica_media_file *out, struct ica_error *err)
{
    const struct ica_file_spool *spool = (const struct ica_file_spool *)self;
    if (file >= spool->n) {
        return ica_error_set(err, ICA_ENOTFOUND, "The file could not be stored. %s",
                             spool->failure.text);
    }
    off_t at = file > 0 ? spool->ends[file - 1] : 0;
    enum ica_status status = ICA_OK;
    uint8_t chunk[16384];
    while (!status && at < spool->ends[file]) {
        off_t rest = spool->ends[file] - at;
        size_t wanted = rest < (off_t)sizeof chunk ? (size_t)rest : sizeof chunk;
        ssize_t got = pread(spool->fd, chunk, wanted, at);
        if (got == 0 || (got < 0 && errno != EINTR)) {
            return ica_error_set(err, ICA_EIO, "Cannot read the uploaded file back.");
        }
        if (got > 0) {
            status = ica_buffer_append(&out->content, chunk, (size_t)got, err);
            at += got;
        }
    }
    return status;
}

static enum ica_status make_file(struct ica_file_spool *spool, struct ica_error *err)
{
    int fd = ica_temporary_file_open(&spool->folder);
    if (fd < 0) {
        return ica_error_set(err, ICA_EIO, "Cannot store files in %.200s: %s.", spool->folder,
                             strerror(errno));
    }
    spool->fd = fd;
    return ICA_OK;
}

void ica_file_spool_open_lazily(struct ica_file_spool *spool, size_t max_file_bytes)
{
    *spool = (struct ica_file_spool){.base = {.read = read_file, .max_file_bytes = max_file_bytes}};
}

enum ica_status ica_file_spool_open(struct ica_file_spool *spool, size_t max_file_bytes,
                                    struct ica_error *err)
{
    ica_file_spool_open_lazily(spool, max_file_bytes);
    enum ica_status status = make_file(spool, err);
    if (status) {
        ica_file_spool_close(spool);
    }
    return status;
}

/* Append the next file, and set where it ends. */
static enum ica_status put(struct ica_file_spool *spool, const uint8_t *bytes, size_t size,
                           struct ica_error *err)
{
    if (!ica_array_reserve((void **)&spool->ends, &spool->capacity, spool->n + 1, ICA_MAX_IMAGES,
                           sizeof *spool->ends)) {
        return ica_error_nomem(err, "the stored files");
    }
    enum ica_status status = size > 0 && !spool->fd ? make_file(spool, err) : ICA_OK;
    if (status) {
        return status;
    }
    off_t at = spool->n > 0 ? spool->ends[spool->n - 1] : 0;
    while (size > 0) {
        ssize_t written = pwrite(spool->fd, bytes, size, at);
        if (written < 0 && errno != EINTR) {
            return ica_error_set(err, ICA_EIO, "Cannot store the request's files in %.200s: %s.",
                                 spool->folder, strerror(errno));
        }
        if (written > 0) {
            bytes += written;
            at += written;
            size -= (size_t)written;
        }
    }
    spool->ends[spool->n++] = at;
    return ICA_OK;
}

enum ica_status ica_file_spool_add(struct ica_file_spool *spool, const void *bytes, size_t size,
                                   struct ica_error *err)
{
    if (!spool->base.read || spool->failure.status) {
        return ICA_OK;
    }
    enum ica_status status = put(spool, bytes, size, &spool->failure);
    return status ? ica_error_set(err, status, "%s", spool->failure.text) : ICA_OK;
}

struct ica_file_source *ica_file_spool_files(struct ica_file_spool *spool)
{
    return spool->base.read ? &spool->base : NULL;
}

void ica_file_spool_close(struct ica_file_spool *spool)
{
    if (spool->fd) {
        (void)close(spool->fd);
    }
    free(spool->ends);
    *spool = (struct ica_file_spool){0};
}
