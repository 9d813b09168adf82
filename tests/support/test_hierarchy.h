/* SPDX-License-Identifier: Apache-2.0 */
/* Test data and invariants for cluster hierarchies. */
#ifndef ICA_TESTS_SUPPORT_TEST_HIERARCHY_H
#define ICA_TESTS_SUPPORT_TEST_HIERARCHY_H

#include "domain/clustering/hierarchy/hierarchy.h"
#include "support/test_random.h"

#define TEST_ROWS_DIM 8

struct test_rows {
    size_t n;
    float *values; /* owned, n x TEST_ROWS_DIM */
};

/* `n` rows of zeros. */
struct test_rows test_rows_new(size_t n);

/* `n` rows, assigned in turn to `n_groups` centres. */
struct test_rows test_rows_random(size_t n, size_t n_groups, double spread,
                                  struct test_random *random);

/* The node of each row's group after the first `n_merges`. The caller frees the array. */
size_t *test_hierarchy_cut(const struct ica_hierarchy *h, size_t n_merges);

/* NULL if there is none. */
const struct ica_hierarchy_node *test_hierarchy_find_node(const struct ica_hierarchy *h,
                                                          size_t node);

/* Assert that the merges form a dendrogram, with heights from 0 to 1. */
void test_hierarchy_check_merges(const struct ica_hierarchy *h);

/* Assert that the nodes are exactly the levels' groups of two or more rows. */
void test_hierarchy_check_levels(const struct ica_hierarchy *h);

/* Assert that row i of `result` equals row order[i] of `expected`. */
void test_hierarchy_check_same(const struct ica_hierarchy *result, const size_t *order,
                               const struct ica_hierarchy *expected);

#endif
