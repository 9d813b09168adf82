/* SPDX-License-Identifier: Apache-2.0 */
/* The neighbour graph of a set of images, and the tree in which its parts join. */
#ifndef ICA_DOMAIN_CLUSTERING_AUTO_KIND_TREE_H
#define ICA_DOMAIN_CLUSTERING_AUTO_KIND_TREE_H

#include "base/parallel.h"
#include "domain/clustering/auto/row_groups.h"

struct ica_link {
    uint32_t to;
    float weight;
    float overlap; /* the cosine of the two ends' neighbourhoods */
};

struct ica_branch {
    size_t parent;    /* a later branch, or 0 for a root */
    double size;      /* leaves */
    double isolation; /* the share of its links' weight that stays inside it */
    double cost;      /* Ward's cost of joining its children, raised above theirs */
    /* Mean cosines, which are 0 for a leaf: */
    double centred_cosine; /* similarity after subtracting the set's mean */
    double joining_cosine; /* similarity between its two children */
};

/* A leaf is an image with its near-duplicates. Unconnected parts of the graph have their own root.
 */
struct ica_kind_tree {
    size_t n_leaves;
    size_t *leaves; /* per row */
    size_t *starts; /* leaf i has the links from starts[i] to starts[i + 1] */
    struct ica_link *links;
    struct ica_branch *branches; /* the leaves first */
    size_t n_branches;
};

/* `rows` are all rows, in canonical order. `*out` lives in `memory`. Fails with ICA_ECANCELLED or
 * ICA_ENOMEM. */
enum ica_status ica_kind_tree_build(const struct ica_features *features, struct ica_rows rows,
                                    struct ica_work work, struct ica_scratch *memory,
                                    struct ica_kind_tree *out,
                                    struct ica_error *err) ICA_MUST_CHECK;

#endif
