/* SPDX-License-Identifier: Apache-2.0 */
/* The tables of collections. */
#ifndef ICA_ADAPTERS_STORES_SQLITE_COLLECTIONS_COLLECTION_SCHEMA_H
#define ICA_ADAPTERS_STORES_SQLITE_COLLECTIONS_COLLECTION_SCHEMA_H

#include "adapters/stores/sqlite/driver.h"

extern const struct ica_schema ica_collection_schema;

#endif
