/* SPDX-License-Identifier: Apache-2.0 */
/* The centres of k-means. */
#ifndef ICA_DOMAIN_CLUSTERING_KMEANS_CENTRES_H
#define ICA_DOMAIN_CLUSTERING_KMEANS_CENTRES_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "base/parallel.h"
#include "base/random.h"
#include "domain/vectors/cosine_distance.h"
#include "domain/vectors/distance.h"

/* ---- The centroids of spherical k-means, with its assignment and update steps (centres.c) ---- */

struct ica_centres {
    const struct ica_cosine_distance *rows; /* borrowed */
    size_t n;
    double *vectors; /* owned, n x dim: of unit length, or all zero */
    float *fast;     /* owned, n x dim: `vectors` rounded to float */
};

/* The centre that is nearest to a row. */
struct ica_nearest_centre {
    size_t centre;
    double distance; /* cosine distance, >= 0; zero vectors are at 0 from each other, else at 1 */
};

/* `n` >= 1 centres of all zeros. Borrows `rows` until cleared. Fails with ICA_ENOMEM. */
enum ica_status ica_centres_init(struct ica_centres *centres,
                                 const struct ica_cosine_distance *rows, size_t n,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* Centre `c` becomes the direction of a row. */
void ica_centres_set(struct ica_centres *centres, size_t c, size_t row);

/* Each centre becomes the mean direction of the rows that are nearest to it, all zeros if there are
 * none. */
void ica_centres_move(struct ica_centres *centres, const struct ica_nearest_centre *nearest,
                      struct ica_parallel *parallel);

/* After a move: the first centre without rows, if there is one, becomes the direction of the row
 * that is farthest from its own centre, unless all rows are at theirs. Returns whether it did. */
bool ica_centres_revive(struct ica_centres *centres, const struct ica_nearest_centre *nearest);

/* Find the nearest centre of each row, the first in a tie. `nearest` has a guess for each row: any
 * centre, ideally a near one. Reports progress as `n_done` rows. Fails with ICA_ECANCELLED. */
enum ica_status ica_centres_search(const struct ica_centres *centres, struct ica_work work,
                                   size_t n_done, struct ica_nearest_centre *nearest,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Accepts an all-zero struct. */
void ica_centres_clear(struct ica_centres *centres);

/* ---- The initial centres of k-means, deterministic for a given seed (kmeans_seeding.c) ---- */

/* Choose up to `n_seeds` >= 1 of the n >= 1 `rows` into `seeds`, which are far from each other: no
 * two are equal, so that `*n_found` may be less. Reports progress as `n_done` rows. Fails with
 * ICA_ECANCELLED or ICA_ENOMEM. */
enum ica_status ica_kmeans_seeds(const struct ica_distance *rows, size_t n_seeds,
                                 struct ica_random *random, struct ica_work work, size_t n_done,
                                 size_t *seeds, size_t *n_found,
                                 struct ica_error *err) ICA_MUST_CHECK;

#endif
