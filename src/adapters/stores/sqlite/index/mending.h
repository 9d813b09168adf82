/* SPDX-License-Identifier: Apache-2.0 */
/* Recovers the readable rows of a damaged index. */
#ifndef ICA_ADAPTERS_STORES_SQLITE_INDEX_MENDING_H
#define ICA_ADAPTERS_STORES_SQLITE_INDEX_MENDING_H

#include "adapters/stores/sqlite/driver.h"

/* Replace the damaged index with a new file of all readable rows, and open it. The old file is kept
 * as PATH.damaged, which is logged. Fails with ICA_ECORRUPT (not an index; left unchanged),
 * ICA_EDENIED (not writable), ICA_EIO or ICA_ENOMEM. */
enum ica_status ica_index_mend(struct ica_database *database, struct ica_error *err) ICA_MUST_CHECK;

#endif
