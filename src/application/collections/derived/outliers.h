/* SPDX-License-Identifier: Apache-2.0 */
/* How well images of a collection fit the groups that they are in, and which other group comes
 * nearest. */
#ifndef ICA_APPLICATION_COLLECTIONS_DERIVED_OUTLIERS_H
#define ICA_APPLICATION_COLLECTIONS_DERIVED_OUTLIERS_H

#include "application/collections/collections.h"

struct ica_outlier {
    size_t image;    /* index in the snapshot */
    double score;    /* [0, 1]: how far it falls behind the most typical image of its group; 1 for
                        one that is in none, foreign or blank */
    int64_t nearest; /* of the other groups that are shown; ICA_NO_CLUSTER if there is none */
};

/* What is asked for: the images that fit their groups least, or certain ones. */
struct ica_outlier_query {
    size_t grouping;  /* index in the snapshot */
    double threshold; /* the least score */
    const int64_t
        *images; /* numbers; NULL: any in a visible group, and ungrouped foreign or blank ones */
    size_t n_images;
    size_t limit;
    const struct ica_monitor *monitor; /* may be NULL */
};

/* Put up to `limit` images into `out`, which has room for them: those of the highest score first,
 * of equal ones that of the lower number. Images that no model has seen are left out. Scores are
 * stored until images or groups change. ICA_ECANCELLED, ICA_ENOMEM, and what the store fails with.
 */
enum ica_status ica_outliers_find(struct ica_collections *collections,
                                  const struct ica_snapshot *snapshot,
                                  const struct ica_outlier_query *query, struct ica_outlier out[],
                                  size_t *n, struct ica_error *err) ICA_MUST_CHECK;

/* The number of foreign and blank images; 0 if they are too many to be outliers. */
size_t ica_outliers_count_junk(const struct ica_snapshot_images *images);

#endif
