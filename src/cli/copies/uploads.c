/* SPDX-License-Identifier: Apache-2.0 */
#include "cli/copies/uploads.h"

#include <stdlib.h>
#include <string.h>

#include "base/file_io.h"
#include "base/text.h"
#include "cli/copies/confined_path.h"

enum ica_status ica_upload_locate(struct ica_upload *upload, struct ica_blob_store *blobs,
                                  const struct ica_collection_image *image, struct ica_error *err)
{
    char name[ICA_CONFINED_NAME_SIZE];
    bool has_sidecar = *image->sidecar.sha256;
    ica_confined_name(name, image->path, false, strlen(".xmp"));
    *upload = (struct ica_upload){
        .image = image,
        .name = ica_text_copy(name),
        .file = blobs->ops->locate(blobs, image->sha256),
        .sidecar_name = has_sidecar ? ica_sidecar_path(name, image->sidecar.naming) : NULL,
        .sidecar = has_sidecar ? blobs->ops->locate(blobs, image->sidecar.sha256) : NULL,
    };
    bool is_whole =
        upload->name && upload->file && (!has_sidecar || (upload->sidecar_name && upload->sidecar));
    return is_whole ? ICA_OK : ica_error_nomem(err, "the path of an upload");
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

enum ica_status ica_upload_verify(const struct ica_upload *upload, struct ica_error *err)
{
    enum ica_status status = verify(upload->file, upload->image->sha256, err);
    return status || !upload->sidecar ? status
                                      : verify(upload->sidecar, upload->image->sidecar.sha256, err);
}

void ica_upload_clear(struct ica_upload *upload)
{
    free(upload->name);
    free(upload->file);
    free(upload->sidecar_name);
    free(upload->sidecar);
    *upload = (struct ica_upload){0};
}
