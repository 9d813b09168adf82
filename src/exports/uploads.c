/* SPDX-License-Identifier: Apache-2.0 */
/* Opens uploaded images as files for an export, downloading them if the blob store is remote. */
#include "exports/uploads.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file_io.h"
#include "base/text.h"
#include "exports/confined_path.h"

#define NS_PER_S INT64_C(1000000000)

enum ica_status ica_upload_init(struct ica_upload *upload, struct ica_blob_store *blobs,
                                const struct ica_collection_image *image, struct ica_error *err)
{
    char name[ICA_CONFINED_NAME_SIZE];
    bool has_sidecar = *image->sidecar.sha256;
    ica_confined_name(name, image->path, false, strlen(".xmp"));
    *upload = (struct ica_upload){
        .blobs = blobs,
        .image = image,
        .name = ica_text_copy(name),
        .sidecar_name = has_sidecar ? ica_sidecar_path(name, image->sidecar.naming) : NULL,
    };
    bool has_memory = upload->name && (!has_sidecar || upload->sidecar_name);
    return has_memory ? ICA_OK : ica_error_nomem(err, "the path of an upload");
}

static enum ica_status verify(const char *file, const char *sha256, struct ica_error *err)
{
    char found[ICA_SHA256_TEXT_SIZE];
    enum ica_status status = ica_file_hash(file, found, err);
    if (!status && strcmp(found, sha256) != 0) {
        status = ica_error_set(err, ICA_ECORRUPT, "The file is damaged.");
    }
    return status ? ica_error_prefix(err, status, "%.300s: ", file) : ICA_OK;
}

/* The file has no name, so a killed process leaves nothing behind. Its date is the upload's. */
static enum ica_status download(const struct ica_upload *upload, const char *sha256, int *fd,
                                struct ica_error *err)
{
    const char *folder;
    struct ica_buffer content = {.max_bytes = SIZE_MAX};
    const struct timespec date = {.tv_sec = upload->image->mtime_ns / NS_PER_S};
    *fd = ica_temporary_file_open(&folder);
    if (*fd < 0) {
        return ica_error_prefix_errno(err, errno, "%.300s: ", folder);
    }
    enum ica_status status = upload->blobs->ops->read(upload->blobs, sha256, &content, err);
    status = status ? status : ica_file_write_all(*fd, content.data, content.size, err);
    (void)futimens(*fd, (struct timespec[]){date, date});
    ica_buffer_clear(&content);
    return status;
}

static enum ica_status open_file(const struct ica_upload *upload, const char *sha256, bool verifies,
                                 struct ica_upload_file *file, struct ica_error *err)
{
    struct ica_blob_store *blobs = upload->blobs;
    enum ica_status status = ICA_OK;
    if (blobs->ops->locate) {
        file->path = blobs->ops->locate(blobs, sha256);
        status = file->path && verifies ? verify(file->path, sha256, err) : ICA_OK;
    } else {
        char path[32];
        status = download(upload, sha256, &file->fd, err);
        (void)snprintf(path, sizeof path, "/proc/self/fd/%d", file->fd);
        file->path = ica_text_copy(path);
    }
    return status || file->path ? status : ica_error_nomem(err, "the path of an upload");
}

enum ica_status ica_upload_open(const struct ica_upload *upload, bool verifies,
                                struct ica_upload_files *files, struct ica_error *err)
{
    const struct ica_collection_image *image = upload->image;
    *files = (struct ica_upload_files){.image.fd = -1, .sidecar.fd = -1};
    enum ica_status status = open_file(upload, image->sha256, verifies, &files->image, err);
    return status || !upload->sidecar_name
               ? status
               : open_file(upload, image->sidecar.sha256, verifies, &files->sidecar, err);
}

static void close_file(struct ica_upload_file *file)
{
    free(file->path);
    ica_file_release(file->fd);
}

void ica_upload_files_close(struct ica_upload_files *files)
{
    close_file(&files->image);
    close_file(&files->sidecar);
}

struct ica_photo_set ica_upload_set(const struct ica_upload *upload, const char *image,
                                    const char *sidecar)
{
    struct ica_photo_set set =
        ica_photo_set_of_upload(upload->name, image, upload->sidecar_name, sidecar);
    set.identities[0] = upload->image->sha256;
    set.identities[1] = upload->image->sidecar.sha256;
    return set;
}

void ica_upload_clear(struct ica_upload *upload)
{
    free(upload->name);
    free(upload->sidecar_name);
    *upload = (struct ica_upload){0};
}
