/* SPDX-License-Identifier: Apache-2.0 */
/* Corrected dates and places. The ordinary columns of `images` hold the corrected values, so every
 * query follows them. The `own_` columns keep the earlier values for undo. Updates change neither
 * while a correction holds; otherwise an exported sidecar would have its date shifted again. */
#ifndef ICA_ADAPTERS_STORES_SQL_COLLECTIONS_CORRECTIONS_H
#define ICA_ADAPTERS_STORES_SQL_COLLECTIONS_CORRECTIONS_H

#include "adapters/stores/sql/collections/collection_database.h"

/* Update the images of a decision that this transaction has added, undone or redone. Nothing
 * happens unless it is a correction. */
enum ica_status ica_corrections_update(const struct ica_database *database, const char *id,
                                       int64_t decision, bool *is_correction,
                                       struct ica_error *err) ICA_MUST_CHECK;

#endif
