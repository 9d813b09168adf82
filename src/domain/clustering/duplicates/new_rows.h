/* SPDX-License-Identifier: Apache-2.0 */
/* The near-duplicates of a few rows among many: each is compared with every row. */
#ifndef ICA_DOMAIN_CLUSTERING_DUPLICATES_NEW_ROWS_H
#define ICA_DOMAIN_CLUSTERING_DUPLICATES_NEW_ROWS_H

#include "domain/clustering/disjoint_sets.h"
#include "domain/clustering/duplicates/incremental_sets.h"

/* Join the set of each of the `n` `rows` with those of its near-duplicates. `miniatures`
 * (thumbnails for confirmation) and `sets` have an item per row of the matrix. Fails like
 * ica_duplicate_sets_update(). */
enum ica_status ica_new_rows_join(const struct ica_duplicate_search *search, const size_t rows[],
                                  size_t n, struct ica_miniature miniatures[],
                                  struct ica_disjoint_sets *sets,
                                  struct ica_error *err) ICA_MUST_CHECK;

#endif
