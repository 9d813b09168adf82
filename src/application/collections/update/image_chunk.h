/* SPDX-License-Identifier: Apache-2.0 */
/* Adds images to a collection in chunks, each embedded together and stored in one transaction. */
#ifndef ICA_APPLICATION_COLLECTIONS_UPDATE_IMAGE_CHUNK_H
#define ICA_APPLICATION_COLLECTIONS_UPDATE_IMAGE_CHUNK_H

#include "application/collections/collections.h"
#include "application/collections/update/image_work.h"
#include "application/ingest/batch_embedder.h"

/* Images per chunk: half of ICA_BATCH_FILES, because their previews are held in memory. */
#define ICA_IMAGE_CHUNK 64

#define ICA_PREVIEW_SIDE 320

/* What all chunks of one update share. */
struct ica_image_intake {
    struct ica_collections *collections;
    const char *id;
    struct ica_image_folder *folder; /* NULL for uploads */
    const struct ica_monitor *monitor;
    int64_t batch; /* the job batch that the next chunk completes; 0: none */
    size_t done;   /* images processed, out of `total` */
    size_t total;
    size_t n_seen;                    /* images embedded */
    size_t n_failed;                  /* unreadable files */
    char failure[ICA_MAX_ERROR_TEXT]; /* the first unreadable file, and the reason */
};

/* Add the metadata from the file name and sidecars of a task's image. */
void ica_image_intake_read_facts(const struct ica_image_intake *intake,
                                 const struct ica_image_task *task, struct ica_image_info *info,
                                 char **notes);

/* Embed and store the images of the tasks, ICA_IMAGE_CHUNK per transaction. An image that cannot be
 * read does not affect the others. Fails with ICA_ECANCELLED, ICA_EMODEL, ICA_ENOMEM, or an error
 * of the store. */
enum ica_status ica_image_chunks_take(struct ica_image_intake *intake,
                                      const struct ica_image_task tasks[], size_t n,
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
