/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the images of a collection that need processing: new, changed, or embedded only by another
 * model. */
#ifndef ICA_APPLICATION_COLLECTIONS_UPDATE_IMAGE_WORK_H
#define ICA_APPLICATION_COLLECTIONS_UPDATE_IMAGE_WORK_H

#include "application/collections/snapshot.h"
#include "application/folders/fact_files.h"
#include "ports/image_folder.h"

struct ica_image_task {
    const struct ica_collection_image *known; /* NULL: the file is new */
    const struct ica_folder_file *file;       /* NULL for an upload */
    bool is_same;                             /* the file has the bytes of `known` */
    struct ica_photo_files beside;
    int64_t facts_stamp; /* the image's new hash of file name date and sidecars */
};

/* Starts all zero. Borrows from images and files. */
struct ica_image_work {
    struct ica_image_task *tasks; /* owned */
    size_t n_tasks;
    /* Owned: images that have no file at their path, also those that were gone before. */
    const struct ica_collection_image **lost;
    size_t n_lost;
    size_t n_there; /* known images whose files are there */
};

/* Whether users see this image, unlike sidecars, videos and missing files. */
static inline bool ica_image_counts(const struct ica_collection_image *image)
{
    return !image->is_gone && (!image->problem || *image->problem);
}

/* Whether its file could not be read, and is not tried again until it changes. */
bool ica_image_is_given_up(const struct ica_collection_image *image);

/* Compare all `images` of a collection with the `files` of its `folder`, by their paths; both are
 * NULL for uploads. To be cleared even on failure. Fails with ICA_ENOMEM. */
enum ica_status ica_image_work_find(struct ica_image_work *work,
                                    const struct ica_snapshot_images *images,
                                    const struct ica_image_folder *folder,
                                    const struct ica_folder_files *files,
                                    struct ica_error *err) ICA_MUST_CHECK;

void ica_image_work_clear(struct ica_image_work *work);

#endif
