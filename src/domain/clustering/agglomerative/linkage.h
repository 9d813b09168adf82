/* SPDX-License-Identifier: Apache-2.0 */
/* Linkage criteria, and dendrograms from a distance matrix. */
#ifndef ICA_DOMAIN_CLUSTERING_AGGLOMERATIVE_LINKAGE_H
#define ICA_DOMAIN_CLUSTERING_AGGLOMERATIVE_LINKAGE_H

#include "base/error.h"
#include "domain/clustering/hierarchy/merge_tree.h"
#include "domain/vectors/distance_matrix.h"

/* How the distance between two groups is defined. */
enum ica_linkage {
    ICA_LINKAGE_UNSET,
    ICA_LINKAGE_AVERAGE,  /* mean cosine distance of their images */
    ICA_LINKAGE_COMPLETE, /* largest cosine distance of their images */
    /* The increase in the within-group sum of squares of the unit vectors. For groups of v and w
     * images it is v w / (v + w) times the squared distance of the means; for two images, their
     * cosine distance. SciPy's heights are the square root of twice this. */
    ICA_LINKAGE_WARD,
};

/* Ward's method: merge the groups that add least to the within-group sum of squares. `distances`
 * holds that cost for each pair of the n >= 1 rows, and `weights` the weight of each row; both are
 * overwritten. Fill `edges` with the n - 1 merges, cheapest first: `a` < `b` are the lowest rows of
 * the two groups. Fails with ICA_ENOMEM. */
enum ica_status ica_ward_linkage(struct ica_distance_matrix *distances, double *weights,
                                 struct ica_edge *edges, struct ica_error *err) ICA_MUST_CHECK;

#endif
