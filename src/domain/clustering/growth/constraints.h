/* SPDX-License-Identifier: Apache-2.0 */
/* Must-link and cannot-link constraints. Users' decisions (merging, splitting or naming clusters,
 * pinning an image) all reduce to such pairs. */
#ifndef ICA_DOMAIN_CLUSTERING_GROWTH_CONSTRAINTS_H
#define ICA_DOMAIN_CLUSTERING_GROWTH_CONSTRAINTS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "domain/clustering/growth/cluster_ids.h"

enum ica_link_kind {
    ICA_LINK_UNSET,
    ICA_MUST_LINK,   /* the rows share a cluster */
    ICA_CANNOT_LINK, /* the rows do not share a cluster; either may be in none */
};

/* A decision about two rows. */
struct ica_link {
    enum ica_link_kind kind;
    size_t a;
    size_t b;
};

/* The transitive closure of the links. A unit is a set of rows that must stay together: must-linked
 * rows, or an existing cluster. Starts all zero. */
struct ica_constraints {
    size_t n; /* rows */
    size_t n_units;
    size_t *units;        /* owned, n: unit of each row; units are numbered by their lowest row */
    int64_t *clusters;    /* owned, n_units: id of the unit's cluster, or ICA_NO_CLUSTER */
    size_t *apart_begins; /* owned, n_units + 1: offsets into `apart` */
    size_t *apart;        /* owned: per unit, ascending, the units that it must not join */
};

/* Resolve `n_links` links among `n` rows. clusters[i] is the cluster id (>= 0) of row i, or
 * ICA_NO_CLUSTER. Fails with ICA_ENOMEM, or with ICA_EINVALID if a link is malformed (row out of
 * range, unknown kind, cannot-link to itself) or contradicts the other links or the clusters. The
 * message then names the two rows, and `*culprit` (may be NULL) gets the link. `*out` is empty
 * after a failure. */
enum ica_status ica_constraints_init(struct ica_constraints *out, const struct ica_link *links,
                                     size_t n_links, const int64_t *clusters, size_t n,
                                     struct ica_link *culprit,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Accepts an all-zero struct. */
void ica_constraints_clear(struct ica_constraints *constraints);

#endif
