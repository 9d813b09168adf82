/* SPDX-License-Identifier: Apache-2.0 */
/* Replaces a damaged index with an empty one, which updates then fill from the photos. */
#ifndef ICA_ADAPTERS_STORES_SQLITE_INDEX_DAMAGED_INDEX_H
#define ICA_ADAPTERS_STORES_SQLITE_INDEX_DAMAGED_INDEX_H

#include "adapters/stores/sqlite/driver.h"

/* Rename the file to PATH.damaged, log that, and open an empty index in its place. Fails with
 * ICA_ECORRUPT (not an index; left unchanged), ICA_EDENIED (not writable), ICA_EIO or ICA_ENOMEM.
 */
enum ica_status ica_index_replace_damaged(struct ica_database *database,
                                          struct ica_error *err) ICA_MUST_CHECK;

#endif
