/* SPDX-License-Identifier: Apache-2.0 */
/* An image query as SQL. */
#ifndef ICA_ADAPTERS_STORES_SQL_COLLECTIONS_IMAGE_FILTER_H
#define ICA_ADAPTERS_STORES_SQL_COLLECTIONS_IMAGE_FILTER_H

#include "ports/collection_queries.h"
#include "support/sql/rows.h"

/* Whether every image matches. */
bool ica_image_filter_is_empty(const struct ica_image_filter *filter);

/* Visit the rows of a page, by number. `select` is "SELECT ... FROM images ...", in which ?1 is the
 * collection and ?2 the grouping. Fails like the store. */
enum ica_status ica_image_filter_run(const struct ica_database *database, const char *collection,
                                     const char *select, const struct ica_image_query *query,
                                     ica_visit_row *visit, void *context,
                                     struct ica_error *err) ICA_MUST_CHECK;

#endif
