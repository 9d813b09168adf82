/* SPDX-License-Identifier: Apache-2.0 */
/* The tables of the index. */
#ifndef ICA_ADAPTERS_STORES_SQLITE_INDEX_INDEX_SCHEMA_H
#define ICA_ADAPTERS_STORES_SQLITE_INDEX_INDEX_SCHEMA_H

#include "adapters/stores/sqlite/driver.h"

#define ICA_INDEX_APPLICATION 0x49434149 /* "ICAI" */
#define ICA_INDEX_PAGE_BYTES  16384      /* page size of every index created with this schema */

extern const struct ica_schema ica_index_schema;

#endif
