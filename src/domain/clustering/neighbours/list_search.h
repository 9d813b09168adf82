/* SPDX-License-Identifier: Apache-2.0 */
/* Searches that fill neighbour lists. */
#ifndef ICA_DOMAIN_CLUSTERING_NEIGHBOURS_LIST_SEARCH_H
#define ICA_DOMAIN_CLUSTERING_NEIGHBOURS_LIST_SEARCH_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/clustering/neighbours/neighbour_lists.h"
#include "domain/vectors/cosine_distance.h"
#include "domain/vectors/product_kernel.h"

/* ---- The basic step (list_search.c) ----
 * The basic step of all neighbour searches: compare some rows with others and update their
 * neighbour lists. Dot products in float32 (product_kernel.h) filter the pairs. Distances computed
 * in double then decide, unless the search is rough. */

/* The inputs of a search; all borrowed. */
struct ica_list_search {
    const struct ica_cosine_distance *rows;   /* the queries, one list each */
    const struct ica_cosine_distance *others; /* the candidate neighbours; may be `rows` */
    const struct ica_product_kernel *kernel;
    struct ica_parallel *parallel; /* may be NULL */
    struct ica_neighbour_lists *lists;
    bool is_rough; /* the lists keep the float32 distances, which may depend on the kernel */
};

/* Rows to compare with others. */
struct ica_list_task {
    const uint32_t *rows; /* no row is in two tasks of a call */
    size_t n_rows;
    const uint32_t *others;
    size_t n_others;
};

/* Offer each task's `others` to the lists of its `rows`; no row is offered to itself. The results
 * do not depend on how tasks are split. Fails with ICA_ENOMEM. */
enum ica_status ica_list_search_run(const struct ica_list_search *search,
                                    const struct ica_list_task *tasks, size_t n_tasks,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Offer all others to the list of every `stride`-th row, in tasks of `task_rows` rows. */
enum ica_status ica_list_search_all(const struct ica_list_search *search, size_t stride,
                                    size_t task_rows, struct ica_error *err) ICA_MUST_CHECK;

/* ---- The exact nearest neighbours of a few rows among many others (cross_search.c) ---- */

/* Fill the all-zero `out` with the up to `k` nearest `others` of each row, the nearest first. Clear
 * it even after a failure. Reports progress as `stage`. Fails with ICA_ECANCELLED or ICA_ENOMEM. */
enum ica_status ica_cross_search(const struct ica_cosine_distance *rows,
                                 const struct ica_cosine_distance *others, size_t k,
                                 struct ica_work work, const char *stage,
                                 struct ica_neighbour_lists *out,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* ---- Refinement (neighbour_rounds.c) ----
 * One round of looking for nearer neighbours among the neighbours of neighbours. */

/* Improve the unsorted lists of `search`, whose `rows` and `others` are the same. `*changed` tells
 * whether a further round is worthwhile: whether more than one row in a thousand found something
 * nearer. Fails with ICA_ENOMEM. */
enum ica_status ica_neighbour_round(const struct ica_list_search *search, bool *changed,
                                    struct ica_error *err) ICA_MUST_CHECK;

#endif
