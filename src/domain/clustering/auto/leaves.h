/* SPDX-License-Identifier: Apache-2.0 */
/* The leaves of a set's tree (kind_tree.h), each an image with its near-duplicates, and their
 * nearest neighbours. */
#ifndef ICA_DOMAIN_CLUSTERING_AUTO_LEAVES_H
#define ICA_DOMAIN_CLUSTERING_AUTO_LEAVES_H

#include "base/parallel.h"
#include "base/scratch.h"
#include "domain/clustering/neighbours/neighbour_lists.h"

#define ICA_LEAF_NEIGHBOURS 15

struct ica_leaves {
    size_t n;
    size_t *of;                            /* per vector: its leaf */
    size_t *heads;                         /* per leaf: the vector that stands for it */
    struct ica_neighbour_lists neighbours; /* sorted; empty for a single leaf */
};

/* `vectors` has `n` distinct, centred rows of `dim` numbers. The arrays of `*out` live in `memory`;
 * clear its neighbours even after a failure. Fails with ICA_ECANCELLED or ICA_ENOMEM. */
enum ica_status ica_leaves_find(const float vectors[], size_t n, size_t dim, struct ica_work work,
                                struct ica_scratch *memory, struct ica_leaves *out,
                                struct ica_error *err) ICA_MUST_CHECK;

#endif
