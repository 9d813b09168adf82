/* SPDX-License-Identifier: Apache-2.0 */
/* Files on their way into a collection: each is put into the store of files as soon as it is
 * complete, and a batch of them becomes images at a stroke. */
#ifndef ICA_HTTP_COLLECTIONS_IMAGE_BATCH_H
#define ICA_HTTP_COLLECTIONS_IMAGE_BATCH_H

#include <jansson.h>

#include "application/collections/collections.h"
#include "base/buffer.h"

#define ICA_HTTP_IMAGE_BATCH 64 /* images that are lost at most when the process is killed */

struct ica_http_image_batch {
    struct ica_collections *collections;              /* borrowed */
    const char *id;                                   /* of the collection; borrowed */
    struct ica_sent_file files[ICA_HTTP_IMAGE_BATCH]; /* names are owned */
    size_t n;
    double begun_s;
    json_t *images; /* the numbers of all images that were made */
    json_t *taken;  /* the same with their names: [{"id": ..., "name": ...}] */
    json_t *errors; /* what was refused: [{"name": ..., "reason": ...}] */
};

/* Begin with nothing; to be cleared. */
void ica_http_image_batch_init(struct ica_http_image_batch *batch,
                               struct ica_collections *collections, const char *id);

/* Keep the file `content`, called as its sender calls it, with the XMP that came before it. What
 * the stores fail with, ICA_ENOMEM. */
enum ica_status ica_http_image_batch_add(struct ica_http_image_batch *batch, const char *name,
                                         const struct ica_buffer *content,
                                         const struct ica_sent_sidecar *sidecar,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* Note why a file is no image of the collection. ICA_ENOMEM. */
enum ica_status ica_http_image_batch_refuse(struct ica_http_image_batch *batch, const char *name,
                                            const char *reason,
                                            struct ica_error *err) ICA_MUST_CHECK;

/* Make images of the files that are kept. What the stores fail with. */
enum ica_status ica_http_image_batch_send(struct ica_http_image_batch *batch,
                                          struct ica_error *err) ICA_MUST_CHECK;

/* The same if the first of them has waited for long enough. */
enum ica_status ica_http_image_batch_send_if_due(struct ica_http_image_batch *batch,
                                                 struct ica_error *err) ICA_MUST_CHECK;

void ica_http_image_batch_clear(struct ica_http_image_batch *batch);

#endif
