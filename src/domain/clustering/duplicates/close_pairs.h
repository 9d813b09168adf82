/* SPDX-License-Identifier: Apache-2.0 */
/* Connected components of the pairs of images within a distance threshold. */
#ifndef ICA_DOMAIN_CLUSTERING_DUPLICATES_CLOSE_PAIRS_H
#define ICA_DOMAIN_CLUSTERING_DUPLICATES_CLOSE_PAIRS_H

#include <stddef.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/clustering/disjoint_sets.h"
#include "domain/vectors/cosine_distance.h"

/* Whether two rows that are near enough belong together; `a` < `b`. Called from several threads. */
struct ica_pair_check {
    bool (*is_pair)(const void *context, size_t a, size_t b);
    const void *context;
};

/* Join the sets of every two of the `n` rows `points` whose distance is at most `threshold`, below
 * 1, and that pass the `check`, if there is one. No row is all zero; `sets` has a set for each row
 * of `rows`. Above 1,500 rows, only nearest neighbours are checked. Unless `exact`, a few joins may
 * be missing, the same ones each time, and the time is subquadratic. Fails with ICA_ECANCELLED or
 * ICA_ENOMEM. */
enum ica_status ica_close_pairs_join(const struct ica_cosine_distance *rows, const size_t *points,
                                     size_t n, double threshold, bool exact,
                                     const struct ica_pair_check *check, struct ica_work work,
                                     struct ica_disjoint_sets *sets,
                                     struct ica_error *err) ICA_MUST_CHECK;

#endif
