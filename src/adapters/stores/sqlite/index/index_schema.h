/* SPDX-License-Identifier: Apache-2.0 */
/* The tables of the index. */
#ifndef ICA_ADAPTERS_STORES_SQLITE_INDEX_INDEX_SCHEMA_H
#define ICA_ADAPTERS_STORES_SQLITE_INDEX_INDEX_SCHEMA_H

#include "adapters/stores/sqlite/driver.h"

#define ICA_INDEX_APPLICATION 0x49434149 /* "ICAI" */
#define ICA_INDEX_PAGE_BYTES  16384      /* page size of every index created with this schema */

extern const struct ica_schema ica_index_schema;

/* Let the tables of an older version be read like those of this one: nothing is written. Fails as
 * the database does. */
enum ica_status ica_index_adapt(const struct ica_database *database,
                                struct ica_error *err) ICA_MUST_CHECK;

#endif
