/* SPDX-License-Identifier: Apache-2.0 */
/* The map of a collection (domain/map/map.h), which is kept: images that come find their place
 * without moving the others. */
#ifndef ICA_APPLICATION_COLLECTIONS_UPDATE_COLLECTION_MAP_H
#define ICA_APPLICATION_COLLECTIONS_UPDATE_COLLECTION_MAP_H

#include "application/collections/collections.h"

/* Give the images that have none a place. ICA_ECANCELLED, ICA_ENOMEM, and what the store fails
 * with. */
enum ica_status ica_collection_map_update(struct ica_collections *collections, const char *id,
                                          const struct ica_monitor *monitor,
                                          struct ica_error *err) ICA_MUST_CHECK;

#endif
