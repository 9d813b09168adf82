/* SPDX-License-Identifier: Apache-2.0 */
/* Saving what can be read of a damaged index. */
#ifndef ICA_ADAPTERS_STORES_SQLITE_INDEX_MENDING_H
#define ICA_ADAPTERS_STORES_SQLITE_INDEX_MENDING_H

#include "adapters/stores/sqlite/driver.h"

/* Put a new file with all that can still be read in the place of the damaged index, and open it.
 * The old one is kept beside it, as PATH.damaged; the log says so. ICA_ECORRUPT (the file is none
 * of ours, and stays as it is), ICA_EDENIED (it cannot be written), ICA_EIO, ICA_ENOMEM. */
enum ica_status ica_index_mend(struct ica_database *database, struct ica_error *err) ICA_MUST_CHECK;

#endif
