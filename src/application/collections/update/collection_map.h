/* SPDX-License-Identifier: Apache-2.0 */
/* The stored 2D layout of a collection's images (domain/map/map.h). New images are placed without
 * moving the others. */
#ifndef ICA_APPLICATION_COLLECTIONS_UPDATE_COLLECTION_MAP_H
#define ICA_APPLICATION_COLLECTIONS_UPDATE_COLLECTION_MAP_H

#include "application/collections/collections.h"

/* Place the images that have no position yet. Fails with ICA_ECANCELLED, ICA_ENOMEM, or an error of
 * the store. */
enum ica_status ica_collection_map_update(struct ica_collections *collections, const char *id,
                                          const struct ica_monitor *monitor,
                                          struct ica_error *err) ICA_MUST_CHECK;

#endif
