/* SPDX-License-Identifier: Apache-2.0 */
/* Growth is incremental clustering: as images are added, clusters keep their ids, their members and
 * users' decisions. For full reclustering with stable ids, see cluster_ids.h. */
#ifndef ICA_DOMAIN_CLUSTERING_GROWTH_GROWTH_H
#define ICA_DOMAIN_CLUSTERING_GROWTH_GROWTH_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/clustering/growth/constraints.h"
#include "domain/features.h"

/* The known clustering and the new images. Everything is borrowed. */
struct ica_growth_input {
    struct ica_features features; /* the known images first, then the new ones */
    size_t n_known;
    /* n_known: id of each known image's cluster, from 0 to next_id - 1, or ICA_NO_CLUSTER */
    const int64_t *clusters;
    int64_t next_id;              /* above every id that was ever used */
    const struct ica_link *links; /* must-links and cannot-links between rows of `features` */
    size_t n_links;
};

enum ica_growth_change {
    ICA_GROWTH_UNSET,
    ICA_GROWTH_KEPT,   /* a known image whose assignment is unchanged */
    ICA_GROWTH_JOINED, /* joined an existing cluster */
    ICA_GROWTH_BORN,   /* is in a new cluster */
    ICA_GROWTH_ALONE,  /* a new image that fits nowhere */
};

/* Starts all zero. */
struct ica_growth {
    size_t n;                        /* known and new images */
    int64_t *clusters;               /* owned, n: id of the cluster, or ICA_NO_CLUSTER */
    enum ica_growth_change *changes; /* owned, n */
    size_t n_born;                   /* new clusters, with ids from input.next_id to next_id - 1 */
    int64_t next_id;                 /* input for the next run */
};

/* Put the new images into the clusters where they fit, and form new clusters from new images and
 * unclustered known ones. Fill the all-zero `*out`.
 *
 * A known image that is in a cluster stays there, and without new images nothing at all changes but
 * what `links` demand. Links are always obeyed, if necessary by creating a cluster. An image
 * identical to a cluster's member joins that cluster. A new cluster has two images or more, and one
 * of them is new or linked. New ids go by size, larger clusters first, then by content. The order
 * of the new images makes no difference, nor does the number of threads.
 *
 * Fails with ICA_EINVALID (a value that is not finite; an id that is out of range; links that
 * contradict each other or the clusters: the message names the two images and `*culprit`, which may
 * be NULL, receives the link), ICA_ECANCELLED or ICA_ENOMEM; `*out` is then empty. */
enum ica_status ica_growth_run(const struct ica_growth_input *input, struct ica_work work,
                               struct ica_growth *out, struct ica_link *culprit,
                               struct ica_error *err) ICA_MUST_CHECK;

/* Free everything and return to all zero. */
void ica_growth_clear(struct ica_growth *growth);

#endif
