/* SPDX-License-Identifier: Apache-2.0 */
/* Which file is which image. An image is its picture, not its path: decisions follow it through
 * renames, swaps and edits, and another picture at its path is a new image. */
#ifndef ICA_APPLICATION_COLLECTIONS_UPDATE_IMAGE_IDENTITY_H
#define ICA_APPLICATION_COLLECTIONS_UPDATE_IMAGE_IDENTITY_H

#include "application/collections/update/collection_update.h"
#include "application/collections/update/image_steps.h"

/* Give the tasks of `work` the images whose pictures their files hold, and store the new paths in
 * one change, so that an interrupted update cannot mix them up. An image whose path has another
 * picture now is stored as gone. `work->lost` keeps only those that were not found elsewhere.
 * `images` are all of the collection. Adds to the summary's n_moved and n_gone. ICA_ECANCELLED,
 * ICA_ENOMEM, and what the store fails with. */
enum ica_status ica_image_identity_settle(const struct ica_image_intake *intake,
                                          const struct ica_snapshot_images *images,
                                          struct ica_image_work *work,
                                          struct ica_collection_summary *summary,
                                          struct ica_error *err) ICA_MUST_CHECK;

#endif
