/* SPDX-License-Identifier: Apache-2.0 */
/* The attractive forces of t-SNE: affinities between neighbouring images. */
#ifndef ICA_DOMAIN_MAP_ATTRACTION_H
#define ICA_DOMAIN_MAP_ATTRACTION_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/clustering/neighbours/neighbour_lists.h"

#define ICA_MAP_NEIGHBOURS 15 /* maximum per image */

/* Set weights[j] to the affinity of neighbour j of the `k` > 0 in `list`, nearest first. The
 * perplexity is 13, or about a third of the map's `n` images if there are few. The weights sum to
 * 1; empty slots get 0. */
void ica_attraction_weigh(const struct ica_neighbour *list, size_t k, size_t n, double *weights);

struct ica_pull {
    uint32_t row;
    float weight;
};

/* A sparse matrix that holds each pair of neighbours in both directions. Starts all zero. */
struct ica_attraction {
    size_t n;
    size_t *starts;         /* owned, n + 1: each row's offset into `pulls` */
    struct ica_pull *pulls; /* owned; all weights sum to 1 */
};

/* Build the affinities from sorted neighbour lists. Fails with ICA_ENOMEM. */
enum ica_status ica_attraction_init(struct ica_attraction *attraction,
                                    const struct ica_neighbour_lists *lists,
                                    struct ica_parallel *parallel,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Accepts an all-zero struct. */
void ica_attraction_clear(struct ica_attraction *attraction);

#endif
