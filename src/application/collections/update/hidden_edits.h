/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the new images that are likely copies or edits of hidden ones, whether or not those still
 * have a file. */
#ifndef ICA_APPLICATION_COLLECTIONS_UPDATE_HIDDEN_EDITS_H
#define ICA_APPLICATION_COLLECTIONS_UPDATE_HIDDEN_EDITS_H

#include "application/collections/update/image_steps.h"

/* Give ICA_TRAIT_LIKE_HIDDEN to those of up to ICA_IMAGE_CHUNK `entries` that look like a hidden
 * image from before this update. All have features, and are yet to be stored, so nobody sees them
 * in between. ICA_ENOMEM, and what the store fails with. */
enum ica_status ica_hidden_edits_mark(const struct ica_image_intake *intake,
                                      struct ica_image_entry *const entries[], size_t n,
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
