/* SPDX-License-Identifier: Apache-2.0 */
/* Uploaded images as files to be copied: the content is in the store, the name is only a name. */
#ifndef ICA_EXPORTS_UPLOADS_H
#define ICA_EXPORTS_UPLOADS_H

#include "base/error.h"
#include "domain/collection/collection.h"
#include "exports/companions.h"
#include "ports/blob_store.h"

struct ica_upload {
    struct ica_blob_store *blobs;             /* borrowed */
    const struct ica_collection_image *image; /* borrowed */
    char *name;                               /* owned; ica_confined_name() */
    char *sidecar_name;                       /* owned; NULL without a sidecar */
};

/* A blob as a local file: the store's own, or a download that lasts until it is closed. */
struct ica_upload_file {
    char *path; /* owned */
    int fd;     /* the downloaded file, or -1 */
};

struct ica_upload_files {
    struct ica_upload_file image;
    struct ica_upload_file sidecar; /* no path without a sidecar */
};

/* Fill `upload`, which is to be cleared whatever is returned. ICA_ENOMEM. */
enum ica_status ica_upload_init(struct ica_upload *upload, struct ica_blob_store *blobs,
                                const struct ica_collection_image *image,
                                struct ica_error *err) ICA_MUST_CHECK;

/* Find or download the image and its sidecar; `files` is to be closed whatever is returned.
 * Downloads are always verified, the store's own files if `verifies`. Fails like reading a blob. */
enum ica_status ica_upload_open(const struct ica_upload *upload, bool verifies,
                                struct ica_upload_files *files,
                                struct ica_error *err) ICA_MUST_CHECK;

void ica_upload_files_close(struct ica_upload_files *files);

/* The set of the image and its sidecar, whose content is at these paths. */
struct ica_photo_set ica_upload_set(const struct ica_upload *upload, const char *image,
                                    const char *sidecar);

/* Accepts an all-zero struct. */
void ica_upload_clear(struct ica_upload *upload);

#endif
