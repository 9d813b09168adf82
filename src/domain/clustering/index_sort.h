/* SPDX-License-Identifier: Apache-2.0 */
/* A stable sort of indices with a context for the comparison, which qsort() lacks. */
#ifndef ICA_DOMAIN_CLUSTERING_INDEX_SORT_H
#define ICA_DOMAIN_CLUSTERING_INDEX_SORT_H

#include <stddef.h>

#include "base/scratch.h"

/* Negative, 0 or positive if item `a` sorts before, with or after item `b`. */
typedef int ica_index_compare(const void *context, size_t a, size_t b);

/* Sort the `n` values in `indices`; equal ones keep their order. False, and nothing changed, when
 * out of memory. */
bool ica_index_sort(size_t *indices, size_t n, ica_index_compare *compare, const void *context);

/* The indices below `n`, sorted like that. They belong to `scratch`; NULL if it fails. */
size_t *ica_index_order(size_t n, ica_index_compare *compare, const void *context,
                        struct ica_scratch *scratch);

/* Comparisons whose context is an array of such numbers. The least comes first. */
ica_index_compare ica_index_by_double, ica_index_by_int64;

/* A counting sort of the indices below `n` by groups[i], which is below `n_groups`. Group g becomes
 * members[begins[g]] to before members[begins[g + 1]], ascending. `begins` starts all zero. */
void ica_index_group(const size_t groups[], size_t n, size_t n_groups, size_t begins[],
                     size_t members[]);

/* Fill `indices` with 0 to n - 1. */
void ica_index_fill(size_t *indices, size_t n);

#endif
