/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the quality scores of a collection's images up to date. */
#ifndef ICA_APPLICATION_COLLECTIONS_UPDATE_QUALITY_UPDATE_H
#define ICA_APPLICATION_COLLECTIONS_UPDATE_QUALITY_UPDATE_H

#include "application/collections/collections.h"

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

/* Score how foreign (unlike the rest) each image is, if images have changed. A large collection
 * waits until its size has changed by 5 %. Fails like ica_quality_update(). */
enum ica_status ica_quality_update_foreign(struct ica_collections *collections, const char *id,
                                           const struct ica_monitor *monitor,
                                           struct ica_error *err) ICA_MUST_CHECK;

#endif
