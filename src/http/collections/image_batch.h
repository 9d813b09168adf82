/* SPDX-License-Identifier: Apache-2.0 */
/* Batches uploads to a collection. Each file goes to the blob store as soon as it is complete, and
 * a whole batch is then added to the collection at once. */
#ifndef ICA_HTTP_COLLECTIONS_IMAGE_BATCH_H
#define ICA_HTTP_COLLECTIONS_IMAGE_BATCH_H

#include <jansson.h>

#include "application/collections/collections.h"
#include "base/buffer.h"

#define ICA_HTTP_IMAGE_BATCH 64 /* at most this many images are lost if the process is killed */

struct ica_http_image_batch {
    struct ica_collections *collections;                  /* borrowed */
    const char *id;                                       /* collection id; borrowed */
    struct ica_uploaded_file files[ICA_HTTP_IMAGE_BATCH]; /* names are owned */
    size_t n;
    double begun_s;
    json_t *images; /* numbers of all images added */
    json_t *taken;  /* added images with their names: [{"id": ..., "name": ...}] */
    json_t *errors; /* rejected files: [{"name": ..., "reason": ...}] */
};

/* Start an empty batch. The caller must clear it. */
void ica_http_image_batch_init(struct ica_http_image_batch *batch,
                               struct ica_collections *collections, const char *id);

/* Store the file `content` under the client's `name`, with the XMP sidecar that preceded it. Fails
 * with a store's error or ICA_ENOMEM. */
enum ica_status ica_http_image_batch_add(struct ica_http_image_batch *batch, const char *name,
                                         const struct ica_buffer *content,
                                         const struct ica_sent_sidecar *sidecar,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* Record why a file was rejected. Fails with ICA_ENOMEM. */
enum ica_status ica_http_image_batch_refuse(struct ica_http_image_batch *batch, const char *name,
                                            const char *reason,
                                            struct ica_error *err) ICA_MUST_CHECK;

/* Flush the batch: add its files to the collection. Fails with a store's error. */
enum ica_status ica_http_image_batch_send(struct ica_http_image_batch *batch,
                                          struct ica_error *err) ICA_MUST_CHECK;

/* Flush the batch if its first file has waited long enough. */
enum ica_status ica_http_image_batch_send_if_due(struct ica_http_image_batch *batch,
                                                 struct ica_error *err) ICA_MUST_CHECK;

void ica_http_image_batch_clear(struct ica_http_image_batch *batch);

#endif
