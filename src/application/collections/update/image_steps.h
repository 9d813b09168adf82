/* SPDX-License-Identifier: Apache-2.0 */
/* The steps of a collection's update that compute and store data for each image. */
#ifndef ICA_APPLICATION_COLLECTIONS_UPDATE_IMAGE_STEPS_H
#define ICA_APPLICATION_COLLECTIONS_UPDATE_IMAGE_STEPS_H

#include "application/collections/collections.h"
#include "application/collections/snapshot.h"
#include "application/folders/outside_facts.h"
#include "application/ingest/batch_embedder.h"
#include "ports/image_folder.h"

/* ---- Pending images (image_work.c) ----
 * Finds the images of a collection that need processing: new, changed, or embedded only by another
 * model. */

struct ica_image_task {
    const struct ica_collection_image *known; /* NULL: the file is new */
    const struct ica_folder_file *file;       /* NULL for an upload */
    bool is_same;                             /* the file has the bytes of `known` */
    bool changes_kind;                        /* a skipped video is now included, or the reverse */
    struct ica_photo_files beside;
    int64_t facts_stamp; /* the image's new hash of file name date and sidecars */
};

/* Starts all zero, apart from its input. Borrows from images and files. */
struct ica_image_work {
    bool keeps_kinds; /* input: videos are wanted but cannot be read, so each stays as it is */
    ica_takeout_read *takeout;    /* input; may be NULL */
    struct ica_image_task *tasks; /* owned */
    size_t n_tasks;
    struct ica_fact_files fact_files; /* owned; the tasks borrow from it */
    /* Owned: images that have no file at their path, also those that were gone before. */
    const struct ica_collection_image **lost;
    size_t n_lost;
    size_t n_there; /* known images whose files are there */
};

/* Whether users see this image, unlike sidecars, skipped videos and missing files. */
static inline bool ica_image_counts(const struct ica_collection_image *image)
{
    return !image->is_gone && (!image->problem || *image->problem);
}

/* Whether the file need not be decoded: it is embedded, or failed and has not changed since. A
 * failed video is always tried again, because the fault may have been FFmpeg's. */
bool ica_image_task_is_done(const struct ica_image_task *task);

/* Compare all `images` of a collection with the `files` of its `folder`, by their paths; both are
 * NULL for uploads. To be cleared even on failure. Fails with ICA_ENOMEM. */
enum ica_status ica_image_work_find(struct ica_image_work *work,
                                    const struct ica_snapshot_images *images,
                                    struct ica_image_folder *folder,
                                    const struct ica_folder_files *files,
                                    struct ica_error *err) ICA_MUST_CHECK;

void ica_image_work_clear(struct ica_image_work *work);

/* ---- Chunks (image_chunk.c) ----
 * Adds images to a collection in chunks, each embedded together and stored in one transaction. */

/* Images per chunk: half of ICA_BATCH_FILES, because their previews are held in memory. */
#define ICA_IMAGE_CHUNK 64

/* What all chunks of one update share. */
struct ica_image_intake {
    bool keeps_pictures; /* see ica_images_store_with_heirs() */
    struct ica_collections *collections;
    const char *id;
    struct ica_image_folder *folder; /* NULL for uploads */
    const struct ica_monitor *monitor;
    bool feeds_siglip; /* as in struct ica_run_options */
    int64_t first_new; /* the collection's next image number when the update began */
    int64_t batch;     /* the job batch that the next chunk completes; 0: none */
    size_t done;       /* images processed, out of `total` */
    size_t total;
    size_t n_seen;                    /* images embedded */
    size_t n_failed;                  /* unreadable files */
    size_t n_unchanged;               /* unreadable files for which nothing new was stored */
    char failure[ICA_MAX_ERROR_TEXT]; /* the first unreadable file, and the reason */
};

/* Add the metadata from the file name and sidecars of a task's image (image_work.c). */
void ica_image_intake_read_facts(const struct ica_image_intake *intake,
                                 const struct ica_image_task *task, struct ica_image_info *info,
                                 char **notes);

/* Embed and store the images of the tasks, ICA_IMAGE_CHUNK per transaction. An image that cannot be
 * read does not affect the others. Fails with ICA_ECANCELLED, ICA_EMODEL, ICA_ENOMEM, or an error
 * of the store. */
enum ica_status ica_image_chunks_take(struct ica_image_intake *intake,
                                      const struct ica_image_task tasks[], size_t n,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* ---- Quality scores (quality_update.c) ---- */

/* The images that were stored without scores: by an older version, or because their thumbnail left
 * the blur in doubt. `*out` is to be released, and stays NULL if there are none. Fails like the
 * store. */
enum ica_status ica_quality_load_unmeasured(struct ica_collections *collections, const char *id,
                                            struct ica_snapshot **out,
                                            struct ica_error *err) ICA_MUST_CHECK;

/* Decode and assess the snapshot's images. They are not embedded again. One that cannot be read
 * stays unknown until the next update. ICA_ECANCELLED, ICA_ENOMEM, and what the store fails with.
 */
enum ica_status ica_quality_update(struct ica_collections *collections,
                                   const struct ica_snapshot *snapshot,
                                   const struct ica_monitor *monitor,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Lift the usual flags and find foreign images, if images have changed. A large collection
 * waits until its size has changed by 5 %. Fails like ica_quality_update(). */
enum ica_status ica_quality_update_flags(struct ica_collections *collections, const char *id,
                                         const struct ica_monitor *monitor,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* ---- The map (collection_map.c) ----
 * The stored 2D layout of a collection's images (domain/map/map.h). New images are placed without
 * moving the others. */

/* Place the images that have no position yet. Fails with ICA_ECANCELLED, ICA_ENOMEM, or an error of
 * the store. */
enum ica_status ica_collection_map_update(struct ica_collections *collections, const char *id,
                                          const struct ica_monitor *monitor,
                                          struct ica_error *err) ICA_MUST_CHECK;

/* ---- Images that have gone (heirs.c) ---- */

/* Store a change of images. Those that it marks as gone pass their decisions to a copy that was
 * identical `before` the update (domain/collection/inheritance.h). With `keeps_pictures`, those
 * without such a copy stay. Fails like the store. */
enum ica_status ica_images_store_with_heirs(struct ica_collections *collections, const char *id,
                                            const struct ica_snapshot_images *before,
                                            struct ica_collection_change change,
                                            bool keeps_pictures,
                                            struct ica_error *err) ICA_MUST_CHECK;

#endif
