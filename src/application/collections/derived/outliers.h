/* SPDX-License-Identifier: Apache-2.0 */
/* Outliers: the images of a collection that are probably misplaced, and where they belong. A
 * foreign image is one that is unlike the rest of the collection. */
#ifndef ICA_APPLICATION_COLLECTIONS_DERIVED_OUTLIERS_H
#define ICA_APPLICATION_COLLECTIONS_DERIVED_OUTLIERS_H

#include "application/collections/collections.h"

struct ica_outlier {
    size_t image;       /* index in the snapshot */
    double score;       /* [0, 1]: worth a look from 0.3; 1 for a foreign or blank image */
    int64_t nearest;    /* the likeliest other visible group, or ICA_NO_CLUSTER */
    double atypicality; /* ica_outlier_score() within its group; 1 for an ungrouped, foreign or
                           blank image */
};

/* Selects the worst-fitting images, or specific ones. */
struct ica_outlier_query {
    size_t grouping;       /* index in the snapshot */
    double threshold;      /* minimum score */
    const int64_t *images; /* numbers; NULL: all but the hidden, set aside and answered ones */
    size_t n_images;
    size_t limit;
    const struct ica_monitor *monitor; /* may be NULL */
};

/* Put up to `limit` images into `out`, highest score first, ties by number. Images without an
 * embedding are left out. Scores are stored until images or groups change. Fails with
 * ICA_ECANCELLED, ICA_ENOMEM, or an error of the store. */
enum ica_status ica_outliers_find(struct ica_collections *collections,
                                  const struct ica_snapshot *snapshot,
                                  const struct ica_outlier_query *query, struct ica_outlier out[],
                                  size_t *n, struct ica_error *err) ICA_MUST_CHECK;

/* The number of foreign and blank images; 0 if they are too many to be outliers. */
size_t ica_outliers_count_junk(const struct ica_snapshot_images *images);

#endif
