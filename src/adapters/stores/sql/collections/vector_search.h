/* SPDX-License-Identifier: Apache-2.0 */
/* Nearest neighbours: among the candidates of the store's index, or else by an exact scan. */
#ifndef ICA_ADAPTERS_STORES_SQL_COLLECTIONS_VECTOR_SEARCH_H
#define ICA_ADAPTERS_STORES_SQL_COLLECTIONS_VECTOR_SEARCH_H

#include "ports/vector_store.h"

/* The port's `nearest`. */
enum ica_status ica_vector_search(struct ica_vector_store *store, const char *id,
                                  const struct ica_model *model,
                                  const struct ica_vector_query *query,
                                  struct ica_vector_hit hits[], size_t *n, struct ica_error *err);

#endif
