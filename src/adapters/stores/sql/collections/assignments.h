/* SPDX-License-Identifier: Apache-2.0 */
/* The effective assignments and groups of a collection, as rows that queries can use. They are
 * derived by replaying decisions over what a strategy found (ADR 22), in the transaction of each
 * change. All functions fail like the store. */
#ifndef ICA_ADAPTERS_STORES_SQL_COLLECTIONS_ASSIGNMENTS_H
#define ICA_ADAPTERS_STORES_SQL_COLLECTIONS_ASSIGNMENTS_H

#include "ports/collection_store.h"
#include "support/sql/statement.h"

/* Bring the rows in line with a change that has just been written. */
enum ica_status ica_assignments_update(const struct ica_database *database, const char *id,
                                       const struct ica_collection_change *change,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Derive the rows of all collections, for a store that has none yet. */
enum ica_status ica_assignments_build(const struct ica_database *database,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* The last step of an update: store which images are hidden, given all decisions. */
enum ica_status ica_hidden_images_update(const struct ica_database *database, const char *id,
                                         const struct ica_decisions *decisions,
                                         struct ica_error *err) ICA_MUST_CHECK;

#endif
