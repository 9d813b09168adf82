/* SPDX-License-Identifier: Apache-2.0 */
/* Agglomerative clustering: merges the nearest groups until a count or a distance is reached. */
#ifndef ICA_DOMAIN_CLUSTERING_AGGLOMERATIVE_AGGLOMERATIVE_H
#define ICA_DOMAIN_CLUSTERING_AGGLOMERATIVE_AGGLOMERATIVE_H

#include <stddef.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/clustering/agglomerative/linkage.h"
#include "domain/clustering/hierarchy/merge_tree.h"
#include "domain/clustering/partition.h"
#include "domain/vectors/cosine_distance.h"

struct ica_agglomerative_options {
    enum ica_linkage linkage;
    size_t n_clusters; /* 0 = use the threshold */
    double threshold;  /* negative = none; if neither is set, the best silhouette decides */
};

/* Fill `edges` with the n - 1 merges of the n >= 1 `rows`, lowest first. The first `*n_twins` of
 * them, of height 0, join equal rows, which must be adjacent, as in canonical_order.h. Reports
 * progress in rows. Fails with ICA_EINVALID (more rows than the linkage supports), ICA_ECANCELLED
 * or ICA_ENOMEM. */
enum ica_status ica_agglomerative_tree(const struct ica_cosine_distance *rows,
                                       enum ica_linkage linkage, struct ica_work work,
                                       struct ica_edge *edges, size_t *n_twins,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Group the rows, n >= 1, in canonical order. Equal rows are never separated, so there may be fewer
 * groups than asked for; groups of one row are noise. The partition's scores come from rating.h.
 * `*silhouette` is the mean silhouette that chose the cut, else 0. Errors as above; `*out` is then
 * empty. */
enum ica_status ica_agglomerative_run(const struct ica_cosine_distance *rows,
                                      const struct ica_agglomerative_options *options,
                                      struct ica_work work, struct ica_partition *out,
                                      double *silhouette, struct ica_error *err) ICA_MUST_CHECK;

#endif
