/* SPDX-License-Identifier: Apache-2.0 */
/* Deleting a collection, also on a full disk. */
#ifndef ICA_ADAPTERS_STORES_SQLITE_COLLECTIONS_COLLECTION_REMOVAL_H
#define ICA_ADAPTERS_STORES_SQLITE_COLLECTIONS_COLLECTION_REMOVAL_H

#include "adapters/stores/sqlite/driver.h"

/* One transaction where there is room for its log. Otherwise the images go first, a few at a time,
 * so that a process that is killed then leaves a collection with fewer images. ICA_ENOTFOUND, or as
 * the database fails. */
enum ica_status ica_sqlite_collection_remove(const struct ica_database *database, const char *id,
                                             struct ica_error *err) ICA_MUST_CHECK;

#endif
