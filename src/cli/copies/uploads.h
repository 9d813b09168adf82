/* SPDX-License-Identifier: Apache-2.0 */
/* Uploaded images as files to be copied: the content is in the store, the name is only a name. */
#ifndef ICA_CLI_COPIES_UPLOADS_H
#define ICA_CLI_COPIES_UPLOADS_H

#include "base/error.h"
#include "domain/collection/collection.h"
#include "ports/blob_store.h"

struct ica_upload {
    const struct ica_collection_image *image; /* borrowed */
    char *name;                               /* owned, like all below; ica_confined_name() */
    char *file;                               /* in the store */
    char *sidecar_name;                       /* NULL without a sidecar */
    char *sidecar;                            /* in the store; likewise */
};

/* Fill `upload`, which is to be cleared whatever is returned. ICA_ENOMEM. */
enum ica_status ica_upload_locate(struct ica_upload *upload, struct ica_blob_store *blobs,
                                  const struct ica_collection_image *image,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* ICA_ECORRUPT or the error of reading, unless the store has the image and its sidecar intact. */
enum ica_status ica_upload_verify(const struct ica_upload *upload,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Accepts an all-zero struct. */
void ica_upload_clear(struct ica_upload *upload);

#endif
