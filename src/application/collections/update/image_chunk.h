/* SPDX-License-Identifier: Apache-2.0 */
/* Some images on their way into a collection: looked at together, kept at a stroke. */
#ifndef ICA_APPLICATION_COLLECTIONS_UPDATE_IMAGE_CHUNK_H
#define ICA_APPLICATION_COLLECTIONS_UPDATE_IMAGE_CHUNK_H

#include "application/collections/collections.h"
#include "application/collections/update/image_work.h"
#include "application/ingest/batch_embedder.h"

/* Images per batch: half of the most, because previews wait in memory. */
#define ICA_IMAGE_CHUNK 64

#define ICA_PREVIEW_SIDE 320

/* What all chunks of one update share. */
struct ica_image_intake {
    struct ica_collections *collections;
    const char *id;
    struct ica_image_folder *folder; /* NULL: images were sent */
    const struct ica_monitor *monitor;
    int64_t batch; /* of a job, which the next chunk finishes; 0: none */
    size_t done;   /* images, of */
    size_t total;
    size_t n_seen;                    /* by the model */
    size_t n_failed;                  /* that cannot be read */
    char failure[ICA_MAX_ERROR_TEXT]; /* the first of them, and why */
};

/* Add what its name and the files beside it say to the facts of a task's image. */
void ica_image_intake_read_facts(const struct ica_image_intake *intake,
                                 const struct ica_image_task *task, struct ica_image_info *info,
                                 char **notes);

/* Embed and store the images of the tasks, ICA_IMAGE_CHUNK per transaction. An image that cannot be
 * read disturbs no other. ICA_ECANCELLED, ICA_EMODEL, ICA_ENOMEM, and what the store fails with. */
enum ica_status ica_image_chunks_take(struct ica_image_intake *intake,
                                      const struct ica_image_task tasks[], size_t n,
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
